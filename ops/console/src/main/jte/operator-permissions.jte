@import com.fasterxml.jackson.databind.JsonNode
@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@param Frame frame
@param JsonNode roles
@template.layout(frame = frame, content = @`
@template.operator-tabs(current = "/operators/permissions")
<table class="stack" aria-label="Permissions">
  <thead><tr><th scope="col">Permission</th><th scope="col">Roles that have it</th></tr></thead>
  <tbody>
    @for(JsonNode permission : roles.path("permissions"))
      !{String meaning = permission.path("meaning").asText();}
      <tr>
        <th scope="row">
          <details>
            <summary>${Character.toUpperCase(meaning.charAt(0)) + meaning.substring(1)}</summary>
            <ul class="small">
              @for(JsonNode operation : permission.path("operations"))
                <li>${AdminOperation.named(operation.asText()).orElseThrow().title()}</li>
              @endfor
            </ul>
          </details>
        </th>
        <td data-label="Roles">${permission.path("roles").size() == roles.path("roles").size() ? "all roles" : Format.joined(permission.path("roles"))}</td>
      </tr>
    @endfor
  </tbody>
</table>
<p class="muted small">Open a permission to see exactly what it allows. Using a key always requires the PIN of its token.</p>
`)
