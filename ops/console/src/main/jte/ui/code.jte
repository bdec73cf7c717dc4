<%-- An identifier with a copy button. --%>
@param String value
@param String what
@param String shown = ""
<span class="copyable"><code>${shown.isEmpty() ? value : shown}</code>@template.ui.copy(value = value, what = what)</span>
