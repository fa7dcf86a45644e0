# Completion of mesosmock for bash. In ~/.bashrc: eval "$(mesosmock completion bash)"
_mesosmock() {
    local IFS=$'\n'
    COMPREPLY=($("$1" completion bash --line "${COMP_LINE:0:COMP_POINT}" 2>/dev/null))
    # A value follows without a space.
    if [[ ${#COMPREPLY[@]} -eq 1 && ${COMPREPLY[0]} == *[=:] ]]; then
        compopt -o nospace 2>/dev/null
    fi
}
complete -o default -F _mesosmock mesosmock
