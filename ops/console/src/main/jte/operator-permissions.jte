@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.api.operator.RoleApi
@import io.craton.hsm.ops.console.page.Columns
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@param Frame frame
@param RoleApi.RoleList roles
@template.layout(frame = frame, content = @`
@template.operator-tabs(current = "/operators/permissions")
@template.ui.table(label = "Permissions", columns = Columns.of("Permission", "Roles that have it"), content = @`
  @for(RoleApi.PermissionEntry permission : roles.permissions())
    <tr>
      <th scope="row">
        <details>
          <summary>${Format.capitalized(permission.meaning())}</summary>
          <ul class="small">
            @for(String operation : permission.operations())
              <li>${AdminOperation.named(operation).orElseThrow().title()}</li>
            @endfor
          </ul>
        </details>
      </th>
      <td data-label="Roles">${permission.roles().size() == roles.roles().size() ? "all roles" : Format.joined(permission.roles())}</td>
    </tr>
  @endfor
`)
<p class="muted small">Open a permission to see exactly what it allows. To use the keys of an attended token, you also need its user PIN.</p>
`)
