@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.api.token.SlotView
@import io.craton.hsm.ops.api.token.TokenApi
@import io.craton.hsm.ops.console.page.Frame
@import java.util.Map
@param Frame frame
@param TokenApi.DeletedTokens found
@template.layout(frame = frame, lead = found.complete() ? "The tokens that you can bring back." : "Some slots do not answer, so there may be more.",
    actions = @`<a class="button quiet" href="/slots">Tokens</a>`, content = @`
@if(!found.tokens().isEmpty())
    <table class="stack">
        <thead><tr>
            <th scope="col">Token</th><th scope="col">Deleted</th><th scope="col">Kept until</th><th scope="col"><span class="unseen">Actions</span></th>
        </tr></thead>
        <tbody>
        @for(SlotView.Deleted token : found.tokens())
            !{String path = "/slots/" + token.slot();}
            !{String about = "token " + token.label() + " in slot " + token.slot();}
            !{Map<String, String> serial = Map.of("serial", token.serial());}
            <tr>
                <th scope="row">${token.label()}<span class="sub">${token.contents()}, slot ${token.slot()}</span></th>
                <td data-label="Deleted">@template.ui.time(frame = frame, at = token.deletedAt())<span class="sub">by ${token.deletedBy()}</span></td>
                <td data-label="Kept until">@template.ui.time(frame = frame, at = token.erasedAt())</td>
                <td class="actions">
                    @template.ui.confirm(frame = frame, requires = AdminOperation.TOKEN_UNDELETE, label = "Undelete", about = about,
                        action = path + "/undelete", fields = serial, cli = "craton-admin token undelete --slot " + token.slot(),
                        loss = token.applications().isEmpty() ? "Applications with a grant for all tokens can use it again at once."
                            : "These applications get their grants back: " + String.join(", ", token.applications()) + ".", content = @`
                        @template.ui.field(label = "New label", name = "label", hint = "Only if another token has taken the former one.")
                    `)
                    @template.ui.confirm(frame = frame, requires = AdminOperation.TOKEN_PURGE, label = "Purge", about = about,
                        action = path + "/purge", fields = serial, type = token.label(), cli = "craton-admin token purge --slot " + token.slot(),
                        loss = "This erases it permanently. Anything that only its keys can decrypt is lost.")
                </td>
            </tr>
        @endfor
        </tbody>
    </table>
@elseif(found.complete())
    @template.ui.empty(title = "No deleted tokens", text = "A deleted token stays here until it is erased.")
@endif
`)
