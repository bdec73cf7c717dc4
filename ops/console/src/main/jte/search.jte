@import io.craton.hsm.core.Printable
@import io.craton.hsm.ops.console.SearchPages
@import io.craton.hsm.ops.console.page.Frame
@import java.util.List
@param Frame frame
@param String text
@param List<SearchPages.Group> groups
@template.layout(frame = frame, searched = text, lead = text.isEmpty() ? "Enter a part of a name in the search field." : "", content = @`
@for(SearchPages.Group group : groups)
  <section class="card" aria-label="${group.section().title()}">
    <h2>${group.section().title()}</h2>
    @if(!group.hits().isEmpty())
      <ul class="plain hits">
        @for(SearchPages.Hit hit : group.hits())
          <li>
            @template.ui.icon(name = group.section().icon())<a href="${hit.link()}">${Printable.of(hit.name())}</a><span>${Printable.of(hit.detail())}</span>
          </li>
        @endfor
      </ul>
    @elseif(group.gaps().isEmpty())
      <p class="muted">No match.</p>
    @endif
    @template.ui.gaps(gaps = group.gaps())
  </section>
@endfor
`)
