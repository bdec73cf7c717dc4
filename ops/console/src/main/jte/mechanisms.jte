@import io.craton.hsm.ops.api.cluster.MechanismView
@import io.craton.hsm.ops.console.MechanismFamily
@import io.craton.hsm.ops.console.page.Columns
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.Listing
@import java.util.ArrayList
@import java.util.List
@import java.util.stream.Stream
@param Frame frame
@param List<MechanismView.Entry> all
@param boolean inUse
@param Listing<MechanismView.Entry> list
!{boolean filtered = !list.value("name").isEmpty() || !list.value("family").isEmpty();}
!{List<MechanismFamily> families = Stream.of(MechanismFamily.values()).filter(family -> !family.among(all).isEmpty()).toList();}
!{List<String> options = new ArrayList<>(List.of("", "All families"));}
!{families.forEach(family -> options.addAll(List.of(family.name(), family.title())));}
@template.layout(frame = frame, content = @`
@template.ui.tabs(label = "Views", current = list.path(),
    tabs = List.of("/mechanisms", "In use (" + all.stream().filter(each -> !each.uses().isEmpty()).count() + ")",
        "/mechanisms/all", "All (" + all.size() + ")"))
@if(!inUse)
  @template.ui.filters(action = list.path(), active = filtered, content = @`
    @template.ui.field(label = "Name", name = "name", type = "search", value = list.value("name"), placeholder = "SHA256")
    @template.ui.select(label = "Family", name = "family", options = options, value = list.value("family"))
  `)
@endif
@if(!inUse && !filtered)
  @template.ui.table(label = "Families", columns = Columns.of("Family").wideOnly("Operations").numeric("Mechanisms", "In use"), content = @`
    @for(MechanismFamily family : families)
      !{List<MechanismView.Entry> members = family.among(all);}
      <tr>
        <th scope="row"><a href="/mechanisms/all?family=${family.name()}">${family.title()}</a></th>
        <td class="wide-only">${Format.words(Format.joined(members.stream().flatMap(each -> each.operations().stream()).distinct().toList()))}</td>
        <td class="num" data-label="Mechanisms">${members.size()}</td>
        <td class="num" data-label="In use">${members.stream().filter(each -> !each.uses().isEmpty()).count()}</td>
      </tr>
    @endfor
  `)
@elseif(list.rows().isEmpty())
  @template.ui.empty(title = inUse ? "No mechanism has been used since the nodes started" : "No mechanism matches",
      content = @`<a href="/mechanisms/all">Show all families</a>`)
@else
  <table class="stack" aria-label="Mechanisms">
    <thead><tr>
      <th scope="col">Mechanism</th><th scope="col">Operations</th><th scope="col" class="wide-only">Backends</th><th scope="col" class="num">Succeeded</th>
      <th scope="col" class="num">Failed</th><th scope="col" class="num">Highest p99</th>
    </tr></thead>
    @for(MechanismFamily family : families)
      @if(!family.among(list.rows()).isEmpty())
        <tbody>
          <tr class="group"><th scope="rowgroup" colspan="6">${family.title()}</th></tr>
          @for(MechanismView.Entry mechanism : family.among(list.rows()))
            !{List<MechanismView.Use> uses = mechanism.uses();}
            <tr>
              <th scope="row">${mechanism.name()}</th>
              <td>${Format.words(Format.joined(inUse ? uses.stream().map(MechanismView.Use::operation).toList() : mechanism.operations()))}</td>
              <td class="wide-only">${Format.joined(mechanism.backends())}</td>
              @if(uses.isEmpty())
                <td colspan="3" class="num muted wide-only">not used</td>
              @else
                <td class="num" data-label="Succeeded">${Format.count(uses.stream().mapToLong(MechanismView.Use::done).sum())}</td>
                <td class="num" data-label="Failed">${Format.count(uses.stream().mapToLong(MechanismView.Use::refused).sum())}</td>
                <td class="num" data-label="p99">${Format.micros(uses.stream().mapToDouble(MechanismView.Use::p99Micros).max().orElse(0))}</td>
              @endif
            </tr>
          @endfor
        </tbody>
      @endif
    @endfor
  </table>
  @template.ui.pager(list = list)
@endif
<p class="muted small">Counted since each node started. Key generation and multi-part operations are not counted.</p>
`)
