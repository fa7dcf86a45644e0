// The form that sets a ratio.

// Whether the user has typed a value that is not set yet.
let isRatioEdited = false;

// Rounding keeps 0.07 from becoming 7.000000000000001.
const rounded = value => Number(value.toPrecision(12));

function showRatios({ ratios }) {
  showList(byId("ratio-name"), ratios, ratio => ratio.name, ratioOption);
  const field = byId("ratio-percent");
  const ratio = ratios.find(one => one.name === byId("ratio-name").value);
  const percent = String(rounded(100 * ratio.value));
  if (!isRatioEdited && field.value !== percent) field.value = percent;
}

function ratioOption() {
  const option = element("option");
  return [option, ({ name, label }) => {
    option.value = name;
    setText(option, label);
  }];
}

function buildRatios() {
  const form = byId("ratio");
  byId("ratio-percent").oninput = () => (isRatioEdited = true);
  byId("ratio-name").onchange = show;
  form.onsubmit = async event => {
    event.preventDefault();
    const share = rounded(byId("ratio-percent").valueAsNumber / 100);
    const hasRun = await act(`ratio set ${byId("ratio-name").value}=${share}`, { from: form });
    if (hasRun) isRatioEdited = false;
  };
}
