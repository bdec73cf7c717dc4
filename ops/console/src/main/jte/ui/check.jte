<%-- A checkbox. The checkboxes of a group share a name that ends in "[]". --%>
@param String label
@param String name
@param String value = "true"
@param boolean checked = false
@param String hint = ""
<label class="check"><input type="checkbox" name="${name}" value="${value}"
    checked="${checked}"><span>${label}@if(!hint.isEmpty()) <small class="muted">${hint}</small>@endif</span></label>
