#compdef mesosmock
# Completion of mesosmock for zsh. In ~/.zshrc, after compinit: eval "$(mesosmock completion zsh)"
_mesosmock() {
    local line="${words[1,CURRENT-1]} $PREFIX"
    local program=${words[1]/#\~\//$HOME/}
    local -a found
    found=(${(f)"$("$program" completion zsh --line "$line" 2>/dev/null)"})
    if (( ! $#found )); then
        _files
        return
    fi
    compadd -- ${found:#*[=:]}
    # A value follows without a space.
    compadd -S '' -- ${(M)found:#*[=:]}
}
# As a file on $fpath this is the function itself.
if [[ ${funcstack[1]} == _mesosmock ]]; then
    _mesosmock
else
    compdef _mesosmock mesosmock
fi
