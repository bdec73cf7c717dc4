<%-- Links to other pages of a list: pass "list", or the URLs if the API pages with a cursor.
     In that case, "path", "query" and "size" offer a choice of the page size. --%>
@import io.craton.hsm.ops.console.page.ListUrls
@import io.craton.hsm.ops.console.page.Listing
@import java.util.Map
@param Listing<?> list = null
@param String previous = ""
@param String next = ""
@param String previousLabel = "Previous"
@param String nextLabel = "Next"
@param String path = ""
@param Map<String, String> query = java.util.Map.of()
@param int size = 0
!{int rows = list == null ? size : list.size();}
!{String before = list == null ? previous : list.previous();}
!{String after = list == null ? next : list.next();}
@if(!before.isEmpty() || !after.isEmpty() || rows > Listing.PAGE_SIZE)
  <div class="pager">
    @if(list != null)<span class="muted range">${list.range()}</span>@endif
    @if(rows > 0)
      @template.ui.menu(label = rows + " per page", about = "of the list", content = @`
        @for(int choice : Listing.SIZES)
          !{String url = ListUrls.with(list == null ? path : list.path(), list == null ? query : list.query(), "size", Integer.toString(choice));}
          <a href="${url}">${choice} per page</a>
        @endfor
      `)
    @endif
    @if(!before.isEmpty())<a class="button quiet" rel="prev" href="${before}">${previousLabel}</a>@endif
    @if(!after.isEmpty())<a class="button quiet" rel="next" href="${after}">${nextLabel}</a>@endif
  </div>
@endif
