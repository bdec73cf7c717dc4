<%-- The constraints of a key. --%>
@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.api.key.KeyDetails
@import io.craton.hsm.ops.console.key.KeyFormat
@import io.craton.hsm.ops.console.key.ShownKey
@import io.craton.hsm.ops.console.page.Columns
@import io.craton.hsm.ops.console.page.Frame
@import java.util.Map
@param Frame frame
@param ShownKey shown
@if(!shown.details().constraints().isEmpty())
  @template.ui.section(id = "constraints", title = "Constraints", content = @`
    <p class="muted">These apply to every interface, and to operators.</p>
    @template.ui.table(columns = Columns.of("Constraint", "Effect").actions(), content = @`
      @for(KeyDetails.Constraint it : shown.details().constraints())
        <tr>
          <th scope="row">${it.kind()}</th>
          <td data-label="Effect">${it.effect()}</td>
          <td>
            @if(frame.may(AdminOperation.KEY_CONSTRAINT_REMOVE))
              @template.ui.dialog(
                  frame = frame,
                  label = "Remove",
                  about = it.kind() + " from " + KeyFormat.label(shown.entry()),
                  action = shown.forms() + "/remove-constraint",
                  fields = Map.of("kind", it.kind()),
                  cli = "craton-admin key constraint remove" + shown.selection() + " --kind " + it.kind(),
                  content = @`
                    <p class="muted">
                      This applies to ${it.allVersions() ? "all versions" : "this version"}.
                      ${it.kind().equals("approval") ? "It needs the same approvals as a use of the key."
                          : "An application with the right lifecycle can set the constraint again."}
                    </p>
                  `)
            @endif
          </td>
        </tr>
      @endfor
    `)
  `)
@endif
