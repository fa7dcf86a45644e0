# Completion of mesosmock for fish. In config.fish: mesosmock completion fish | source
function __mesosmock_complete
    set -l before (commandline -opc)
    set -l begun (commandline -ct)
    set -l program (string replace -r '^~/' "$HOME/" -- $before[1])
    set -l found (command $program completion fish --line "$before $begun" 2>/dev/null)
    if set -q found[1]
        printf '%s\n' $found
    else
        __fish_complete_path "$begun"
    end
end
complete -c mesosmock -f -a '(__mesosmock_complete)'
