@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.api.cluster.ClusterApi
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.Listing
@import java.util.ArrayList
@import java.util.List
@param Frame frame
@param ClusterApi.SelfTests report
@param List<ClusterApi.BackendTests> backends
@param Listing<ClusterApi.KnownAnswer> list
!{List<ClusterApi.NodeTests> nodes = report.nodes();}
!{String chosen = list.rows().isEmpty() ? "" : list.value("backend");}
!{List<String> tabs = new ArrayList<>(List.of("/self-tests", "Summary"));}
!{backends.stream().filter(each -> !each.tests().isEmpty()).forEach(each -> tabs.addAll(List.of("/self-tests?backend=" + each.name(), each.name())));}
@template.layout(frame = frame, lead = "Every node runs known-answer tests at startup. A backend that fails them is not used.", actions = @`
@template.ui.action(frame = frame, requires = AdminOperation.SELF_TEST_RUN, label = "Run again on " + frame.node(), action = "/self-tests/run")
`, content = @`
@template.ui.tabs(label = "Backends", tabs = tabs, current = chosen.isEmpty() ? "/self-tests" : "/self-tests?backend=" + chosen)
@if(chosen.isEmpty())
  <table class="stack" aria-label="Results">
    <thead><tr><th scope="col">Backend</th><th scope="col">Result</th><th scope="col" class="wide-only">Version</th><th scope="col">Tested</th></tr></thead>
    @for(ClusterApi.NodeTests node : nodes)
      <tbody>
        <tr class="group">
          <th scope="rowgroup" colspan="4">${node.node()} @if(!node.answers())@template.ui.badge(text = "unreachable", tone = "bad")@endif</th>
        </tr>
        @for(ClusterApi.BackendTests backend : node.backends())
          !{boolean usable = backend.usable();}
          <tr>
            <th scope="row">${backend.name()}</th>
            <td>
              @template.ui.badge(text = usable ? "passed" : "not used", tone = usable ? "good" : "bad")
              ${usable ? backend.tests().size() + " tests" : backend.detail()}
            </td>
            <td class="wide-only">${backend.version()}</td>
            <td data-label="Tested">@template.ui.time(frame = frame, at = backend.tested())</td>
          </tr>
        @endfor
      </tbody>
    @endfor
  </table>
  @template.ui.section(id = "untested", title = "Not tested", content = @`
    <ul class="list">
      @for(String each : report.notTested())
        <li>${each}</li>
      @endfor
    </ul>
  `)
  !{boolean approved = report.approvedOnly();}
  @template.ui.section(id = "approved-mode", title = "Approved mode", content = @`
    <p>${approved ? "Approved mode is on: non-approved mechanisms are rejected." : "Approved mode is off: non-approved mechanisms are allowed."}</p>
    @if(!approved)
      <details>
        <summary>Turn approved mode on</summary>
        <p class="loss">Secret and private keys from outside of approved mode can then no longer be used.</p>
        <ol class="checklist">
          @template.ui.step(title = "Set the profile on every node", text = "Add this line to /etc/craton-hsm/node.conf.",
              content = @`@template.ui.code(value = "crypto { profile = fips }", what = "the setting")`)
          @template.ui.step(title = "Restart all nodes",
              text = "Do not wait for the first one. The cluster is unavailable until a majority has the new profile.",
              content = @`@template.ui.code(value = "sudo systemctl restart craton-hsm", what = "the command that restarts a node")`)
          @template.ui.step(title = "Replace the stored secrets", text = "They were generated in standard mode. Begin with the cluster key.",
              content = @`<a class="button quiet" href="/nodes/cluster-key">Go to the cluster key</a>`)
        </ol>
        @template.ui.guide(page = "docs/operate/approved-mode.md", about = "approved mode")
      </details>
    @endif
  `)
@else
  <table class="stack" aria-label="Known-answer tests of ${chosen}">
    <thead><tr><th scope="col">Test</th><th scope="col" class="wide-only">Test vector source</th>
      @for(ClusterApi.NodeTests node : nodes)
        <th scope="col" class="num">${node.node()}</th>
      @endfor
    </tr></thead>
    <tbody>
      @for(ClusterApi.KnownAnswer test : list.rows())
        <tr>
          <th scope="row">${test.name()}</th>
          <td class="wide-only">${test.source()}</td>
          @for(ClusterApi.NodeTests node : nodes)
            !{var here = Format.testsOf(node.backends(), chosen).stream().filter(it -> it.name().equals(test.name())).findFirst().orElse(null);}
            <td class="num" data-label="${node.node()}">
              @if(here == null)
                –
              @elseif(here.passed())
                ${Format.micros(here.micros())}
              @else
                @template.ui.badge(text = "failed", tone = "bad")
              @endif
            </td>
          @endfor
        </tr>
      @endfor
    </tbody>
  </table>
  @template.ui.pager(list = list)
@endif
`)
