# Completion of mesosmock for PowerShell. In $PROFILE:
#     mesosmock completion pwsh | Out-String | Invoke-Expression
Register-ArgumentCompleter -Native -CommandName mesosmock -ScriptBlock {
    param($word, $command, $cursor)
    $length = $cursor - $command.Extent.StartOffset
    $line = $command.Extent.Text.PadRight($length).Substring(0, $length)
    & $command.GetCommandName() completion pwsh --line $line 2>$null | ForEach-Object {
        [System.Management.Automation.CompletionResult]::new($_)
    }
}
