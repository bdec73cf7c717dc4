<%-- The header of a sortable column. --%>
@import io.craton.hsm.ops.console.page.Listing
@param Listing<?> list
@param String column
@param String label
@param String style = ""
<th scope="col" class="${style}" aria-sort="${list.order(column)}"><a href="${list.sortedBy(column)}">${label}</a></th>
