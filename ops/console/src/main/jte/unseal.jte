@import io.craton.hsm.ops.api.cluster.ClusterKeyApi
@import io.craton.hsm.ops.console.page.Assets
@import java.util.List
@import java.util.Optional
@param String cluster
@param String node
@param Assets assets
@param Optional<String> problem
@param String waitingFor
@param String done
@param boolean needsMore
@param List<ClusterKeyApi.Recipient> recipients
@template.standalone(title = waitingFor.isEmpty() ? "Unseal nodes" : "This node is sealed", cluster = cluster, node = node, assets = assets,
    problem = problem, content = @`
@if(!done.isEmpty())
  <div class="notice good" role="status"><strong>${done}</strong></div>
@endif
@if(needsMore)
  @if(!waitingFor.isEmpty())
    <p>It is ${waitingFor}.</p>
  @endif
  @if(!recipients.isEmpty())
    <p>This node also sends your secret to these nodes if they are sealed. It checks their identity first.</p>
    <ul>
      @for(ClusterKeyApi.Recipient recipient : recipients)
        <li><strong>${recipient.node()}</strong> at ${recipient.host()}</li>
      @endfor
    </ul>
  @endif
  <form class="fields" method="post" action="/unseal">
    <div>
      <label for="secret">Passphrase or share</label>
      <input id="secret" name="secret" type="password" autocomplete="off" maxlength="1024" required autofocus>
    </div>
    <button type="submit">Submit</button>
  </form>
  <p class="muted small">Enter your secret once. It counts for all nodes.
    Each share holder can use this page on any node, or run <code>craton-admin unseal</code>.</p>
@else
  <p>Unsealed nodes need a few seconds to start. Then <a href="/">open the console</a>.</p>
@endif
`)
