@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.api.cluster.ClusterKeyApi
@import io.craton.hsm.ops.console.page.Columns
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import java.util.List
@param Frame frame
@param ClusterKeyApi.Protection protection
@param ClusterKeyApi.KeyRing keys
!{boolean plain = protection.method().equals("file");}
!{int step = keys.coming() != null ? 2 : keys.keys().size() > 1 ? 3 : 1;}
@template.layout(frame = frame, lead = "How each node stores the cluster key, which encrypts all its data.", actions = @`
  @if(frame.may(AdminOperation.CLUSTER_KEY_PROTECT))
    @template.cluster-key-protection(frame = frame, plain = plain)
  @endif
`, content = @`
@template.node-tabs(current = "/nodes/cluster-key")
@if(protection.nodes().stream().anyMatch(node -> node.sealed()))
  <div class="notice bad" role="status"><strong>A node is sealed</strong><p><a href="/unseal">Submit the passphrase or a share</a></p></div>
@endif
@if(plain)
  <div class="notice warn" role="status">
    <strong>The cluster key is not protected</strong><p>Anyone with a node's key file can open its data and its backups.</p>
  </div>
@endif
<dl class="facts">
  @template.ui.fact(name = "Active key", content = @`@template.ui.code(value = keys.active(), what = "the ID of the active key")`)
  @template.ui.fact(name = "Protection", value = protection.method())
  @if(protection.recovery() != null)
    @template.ui.fact(name = "Recovery", value = protection.recovery())
  @endif
  @if(protection.shareSet() != null)
    @template.ui.fact(name = "Shares", value = protection.threshold() + " of " + protection.shares() + ", set " + protection.shareSet())
  @endif
</dl>
@template.ui.table(label = "Key files", columns = Columns.of("Node", "Key file", "State"), content = @`
  @for(ClusterKeyApi.NodeProtection node : protection.nodes())
    <tr>
      <th scope="row">${node.node()}</th>
      <td data-label="Key file">${node.plainCopy() ? "plain text" : node.method()}</td>
      <td data-label="State">
        @if(node.sealed())
          @template.ui.badge(text = "sealed", tone = "bad")
        @endif
        @if(node.problem() != null)
          @template.ui.badge(text = "switch failed", tone = "bad")
          <span class="sub">${node.problem()}</span>
        @elseif(node.current())
          @template.ui.badge(text = "up to date", tone = "good")
        @else
          @template.ui.badge(text = "switch pending", tone = "warn")
        @endif
      </td>
    </tr>
  @endfor
`)
@template.ui.section(id = "replace", title = "Replace the key", content = @`
  <p class="muted">Earlier copies of a key file stay valid until you replace the key. The cluster keeps serving meanwhile.</p>
  <ol class="checklist">
    @template.ui.step(title = "Generate a new key", text = "It is sent to all nodes, and not used yet.", done = step > 1, content = @`
      @template.ui.needs(frame = frame, operation = AdminOperation.CLUSTER_KEY_BEGIN, content = @`
        @template.ui.dialog(frame = frame, label = "Generate", about = "a new cluster key", action = "/nodes/cluster-key/begin",
            cli = "craton-admin cluster key begin", content = @`
          <p>Copy the current key file to a safe place first. You need it to restore the backups made so far.</p>
        `)
      `)
    `)
    !{List<String> stored = keys.keys().getLast().storedBy();}
    @template.ui.step(title = "Activate it",
        text = "Every node must have it first." + (step == 2 ? " So far: " + (stored == null || stored.isEmpty() ? "none" : Format.joined(stored)) + "." : ""),
        done = step > 2, content = @`
      @if(step == 2)
        @template.ui.needs(frame = frame, operation = AdminOperation.CLUSTER_KEY_ACTIVATE, content = @`
          @template.ui.dialog(frame = frame, label = "Activate", about = "the new cluster key", action = "/nodes/cluster-key/activate",
              cli = "craton-admin cluster key activate", content = @`
            <p>The nodes encrypt all their data again, with key <code>${keys.coming()}</code>.</p>
          `)
        `)
      @endif
    `)
    @template.ui.step(title = "Delete the old key",
        text = step == 3 ? Format.or(keys.waitingFor(), "No data depends on it any more.") : "In a small cluster, this is possible about two minutes later.",
        content = @`
      @if(step == 3 && keys.waitingFor() != null)
        <a class="button quiet" href="/nodes/cluster-key">Check again</a>
      @elseif(step == 3)
        @template.ui.needs(frame = frame, operation = AdminOperation.CLUSTER_KEY_FINISH, content = @`
          @template.ui.confirm(frame = frame, label = "Delete", about = "the old cluster key", action = "/nodes/cluster-key/finish",
              cli = "craton-admin cluster key finish", loss = "Older backups can then be restored only with a copy of the old key file.",
              content = @`
            <p>The node first makes a backup under the new key.</p>
            @if(Boolean.TRUE.equals(keys.backupsNeedOldKey()))
              @template.ui.check(label = "I have a copy of the old key, or need none of the older backups", name = "oldKeySaved")
            @endif
          `)
        `)
      @endif
    `)
  </ol>
`)
`)
