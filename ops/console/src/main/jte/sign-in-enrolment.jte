@import io.craton.hsm.ops.console.page.Assets
@import java.util.Optional
@param String cluster
@param String node
@param Assets assets
@param Optional<String> problem
@param String svg
@param String secret
@param String formToken
@template.standalone(title = "Set up one-time codes", cluster = cluster, node = node, assets = assets, problem = problem, content = @`
<ol class="steps">
  <li>Scan this QR code with an authenticator app, or enter the secret shown below it.</li>
  <li>Enter the six digits that the app shows.</li>
</ol>
<div class="qr" role="img" aria-label="QR code for the authenticator app">$unsafe{svg}</div>
<p><code id="secret">${secret}</code></p>
<form class="fields" method="post" action="/sign-in/code">
  <input type="hidden" name="form-token" value="${formToken}">
  <input type="hidden" name="enrolling" value="true">
  <div>
    <label for="code">First code</label>
    <input id="code" name="code" inputmode="numeric" autocomplete="one-time-code" pattern="[0-9]{6}" maxlength="6" required autofocus>
  </div>
  <button type="submit">Finish</button>
</form>
<p class="muted small">The QR code is shown only once and is valid for five minutes.</p>
`)
