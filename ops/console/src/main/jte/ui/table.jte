<%-- A table whose content is its rows. On a phone, each row becomes a title with the other cells below it.
     With "pages", a pager follows it. --%>
@import gg.jte.Content
@import io.craton.hsm.ops.console.page.Columns
@import io.craton.hsm.ops.console.page.Listing
@param Columns columns
@param String label = null
@param String labelledBy = null
@param String style = "stack"
@param Listing<?> pages = null
@param Content content
<table class="${style}" aria-label="${label}" aria-labelledby="${labelledBy}">
  <thead><tr>
    @for(Columns.Column column : columns.all())
      @if(column.style().equals("unseen"))
        <th scope="col"><span class="unseen">${column.title()}</span></th>
      @else
        <th scope="col" class="${column.style()}">${column.title()}</th>
      @endif
    @endfor
  </tr></thead>
  <tbody>${content}</tbody>
</table>
@if(pages != null)@template.ui.pager(list = pages)@endif
