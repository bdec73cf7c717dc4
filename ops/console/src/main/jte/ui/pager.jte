<%-- Links to other pages of a list: pass "list", or the URLs if the API pages with a cursor. --%>
@import io.craton.hsm.ops.console.page.Listing
@param Listing<?> list = null
@param String previous = ""
@param String next = ""
@param String previousLabel = "Previous"
@param String nextLabel = "Next"
!{String before = list == null ? previous : list.previous();}
!{String after = list == null ? next : list.next();}
@if(!before.isEmpty() || !after.isEmpty())
  <div class="pager">
    @if(list != null)<span class="muted">${list.range()}</span>@endif
    @if(!before.isEmpty())<a class="button quiet" rel="prev" href="${before}">${previousLabel}</a>@endif
    @if(!after.isEmpty())<a class="button quiet" rel="next" href="${after}">${nextLabel}</a>@endif
  </div>
@endif
