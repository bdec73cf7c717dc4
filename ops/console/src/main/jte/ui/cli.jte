<%-- A shell command with a copy button. --%>
@param String command
<p class="cli"><span class="unseen">Command line:</span><code>${command}</code>@template.ui.copy(value = command, what = "the command")</p>
