# shellcheck shell=bash
# Bash completion for craton-hsm. Commands and options are read from the help texts.

_craton_hsm() {
    local current=${COMP_WORDS[COMP_CWORD]} command=() word words
    for word in "${COMP_WORDS[@]:1:COMP_CWORD-1}"; do
        [[ $word == [a-z]* && ${#command[@]} -lt 2 ]] || break
        command+=("$word")
    done
    if [[ $current == -* ]]; then
        words=$("$1" "${command[@]}" --help 2>/dev/null | grep -oE -- '--[a-z][a-z-]*')
    elif [[ $COMP_CWORD == 1 || ($COMP_CWORD == 2 && ${command[0]} =~ ^(demo|certificate|ca)$) ]]; then
        words=$("$1" "${command[@]}" --help 2>/dev/null | sed -n '/^Examples:/q; s/^  \([a-z][a-z-]*\) .*/\1/p')
    else
        return 0
    fi
    mapfile -t COMPREPLY < <(compgen -W "$words" -- "$current" | sort -u)
}

complete -o default -F _craton_hsm craton-hsm
