# Completion of mesosmock for bash. In ~/.bashrc: eval "$(mesosmock completion bash)"
_mesosmock() {
    local IFS=$'\n' line=${COMP_LINE:0:COMP_POINT}
    # Bash would insert a whole word behind the : or = that is there.
    if [[ ${line##* } == *[=:]* ]]; then
        COMPREPLY=()
        return
    fi
    COMPREPLY=($("${1/#\~\//$HOME/}" completion bash --line "$line" 2>/dev/null))
    # A value follows without a space.
    if [[ ${#COMPREPLY[@]} -eq 1 && ${COMPREPLY[0]} == *[=:] ]]; then
        compopt -o nospace 2>/dev/null
    fi
}
complete -o default -F _mesosmock mesosmock
