// The form that sets a ratio.

// Whether the user has typed a value that is not set yet.
let isRatioEdited = false;

/**
 * Rounding keeps 0.07 from becoming 7.000000000000001.
 * @param {number} value
 */
const rounded = (value) => Number(value.toPrecision(12));

const chosenRatio = () => expectNode(byId("ratio-name"), HTMLSelectElement).value;

/** @param {Overview} overview */
function showRatios({ ratios }) {
    showList(byId("ratio-name"), ratios, (ratio) => ratio.name, ratioOption);
    const field = inputById("ratio-percent");
    const ratio = ratios.find((one) => one.name === chosenRatio());
    if (!ratio) return;

    const percent = String(rounded(100 * ratio.value));
    if (!isRatioEdited && field.value !== percent) field.value = percent;
}

/** @returns {Row<Ratio>} */
function ratioOption() {
    const option = element("option");
    return [
        option,
        ({ name, label }) => {
            option.value = name;
            setText(option, label);
        },
    ];
}

function buildRatios() {
    const form = byId("ratio");
    byId("ratio-percent").oninput = () => (isRatioEdited = true);
    byId("ratio-name").onchange = show;
    form.onsubmit = async (event) => {
        event.preventDefault();
        const share = rounded(inputById("ratio-percent").valueAsNumber / 100);
        const hasRun = await act(`ratio set ${chosenRatio()}=${share}`, { from: form });
        if (hasRun) isRatioEdited = false;
    };
}
