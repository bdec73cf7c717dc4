<%-- The dialogs for the rows that ui.pick has selected. It follows the table, and appears with the first selection. --%>
@import gg.jte.Content
@param Content content
<div class="bulk row" role="group" aria-label="Actions for the selected rows" hidden>
  <strong role="status"></strong>
  <button type="button" class="plain" data-pick="all">Select page</button>
  <button type="button" class="plain" data-pick="none">Select none</button>
  ${content}
</div>
