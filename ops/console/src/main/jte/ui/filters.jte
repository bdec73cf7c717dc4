<%-- The filters of a list. Only the first four, or the first on a phone, and those in use are shown at first. --%>
@import gg.jte.Content
@param String action
@param boolean active = false
@param Content content
<form class="filters" role="search" method="get" action="${action}">
  ${content}
  <div class="row">
    <button type="submit" class="quiet">Filter</button>
    <button type="button" class="quiet unfold" data-unfold aria-expanded="false">More filters</button>
    @if(active)
      <a class="button quiet" href="${action}">Clear</a>
    @endif
  </div>
</form>
