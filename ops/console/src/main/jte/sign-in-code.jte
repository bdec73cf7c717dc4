@import io.craton.hsm.ops.console.page.Assets
@import java.util.Optional
@param String cluster
@param String node
@param Assets assets
@param Optional<String> problem
@param String formToken
@param boolean enrolling
@template.standalone(title = "One-time code", cluster = cluster, node = node, assets = assets, problem = problem, content = @`
<form class="fields" method="post" action="/sign-in/code">
  <input type="hidden" name="form-token" value="${formToken}">
  <input type="hidden" name="enrolling" value="${String.valueOf(enrolling)}">
  <div>
    <label for="code">Six digits from your authenticator app</label>
    <input id="code" name="code" inputmode="numeric" autocomplete="one-time-code" pattern="[0-9]{6}" maxlength="6" required autofocus>
  </div>
  <button type="submit">Continue</button>
</form>
@if(enrolling)
  <form method="post" action="/sign-in/enrolment">
    <input type="hidden" name="form-token" value="${formToken}">
    <button type="submit" class="quiet">Show a new QR code</button>
  </form>
@else
  <p class="muted small">Each code can be used only once. If you have just used one, wait for the next.</p>
@endif
<p><a href="/sign-in">Start again</a></p>
`)
