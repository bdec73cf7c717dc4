@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.api.key.Deletion
@import io.craton.hsm.ops.console.page.CommandLines
@import io.craton.hsm.ops.console.page.Frame
@param Frame frame
@param String slot
@param Deletion.DeletedList found
@param String label
@param String next
!{String path = "/slots/" + slot + "/deleted-keys";}
@template.layout(frame = frame, lead = "The keys and secrets of token " + found.token() + " that you can bring back.", actions = @`
    <a class="button quiet" href="/slots/${slot}/keys">Keys</a>
`, content = @`
@template.ui.filters(action = path, active = !label.isEmpty(), content = @`
    @template.ui.field(label = "Exact name", name = "label", type = "search", value = label)
`)
@if(found.keys().isEmpty())
    @template.ui.empty(title = "No deleted keys",
        text = found.keptDays() == 0 ? "This token erases keys at once." : "A deleted key stays here until it is erased.")
@else
    <table class="stack">
        <thead><tr>
            <th scope="col">Name</th><th scope="col">Deleted</th><th scope="col">Kept until</th><th scope="col"><span class="unseen">Actions</span></th>
        </tr></thead>
        <tbody>
        @for(Deletion.DeletedKey key : found.keys())
            !{String name = key.name().isEmpty() ? "handle " + key.key() : key.name();}
            !{String selection = CommandLines.token(found.token(), slot) + " --handle " + key.key();}
            <tr>
                <th scope="row">${name}<span class="sub">${key.what()}, handle ${key.key()}</span></th>
                <td data-label="Deleted">@template.ui.time(frame = frame, at = key.deletedAt())<span class="sub">by ${key.deletedBy()}</span></td>
                <td data-label="Kept until">@template.ui.time(frame = frame, at = key.erasedAt())</td>
                <td class="actions">
                    @template.ui.confirm(frame = frame, requires = AdminOperation.KEY_UNDELETE, label = "Undelete", about = name,
                        action = path + "/" + key.key() + "/undelete",
                        loss = "Applications whose grants cover its name can use it again at once.",
                        cli = "craton-admin key undelete" + selection, content = @`
                        @template.ui.field(label = "New name", name = "label", hint = "Only if another key has taken the former one.")
                    `)
                    @template.ui.confirm(frame = frame, requires = AdminOperation.KEY_PURGE, label = "Purge", about = name,
                        action = path + "/" + key.key() + "/purge",
                        loss = "This erases it permanently. Anything that only it can decrypt is lost.",
                        cli = "craton-admin key purge" + selection)
                </td>
            </tr>
        @endfor
        </tbody>
    </table>
@endif
@if(!next.isEmpty())<p><a class="button quiet" href="${next}">Next</a></p>@endif
`)
