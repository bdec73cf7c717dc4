<%-- An entry of a <dl class="facts">. --%>
@import gg.jte.Content
@param String name
@param String value = ""
@param Content content = null
<div><dt>${name}</dt><dd>@if(content != null)${content}@else${value.isEmpty() ? "–" : value}@endif</dd></div>
