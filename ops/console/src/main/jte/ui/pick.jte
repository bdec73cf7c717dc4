<%-- Selects a row for ui.bulk. "id" has no spaces. --%>
@param String id
@param String name
<input type="checkbox" class="pick" value="${id} ${name}" data-name="${name}" aria-label="Select ${name}">
