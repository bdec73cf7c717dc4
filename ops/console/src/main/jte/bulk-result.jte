@import io.craton.hsm.ops.console.page.BulkChange
@import io.craton.hsm.ops.console.page.Columns
@import io.craton.hsm.ops.console.page.Frame
@import java.util.List
@param Frame frame
@param List<BulkChange.Item> items
@param String back
@template.layout(frame = frame, lead = items.stream().filter(it -> it.tone().equals("good")).count() + " of " + items.size() + " done.",
    actions = @`<a class="button" href="${back}">Back to the list</a>`, content = @`
@template.ui.table(columns = Columns.of("Name", "Result", "Details"), content = @`
  @for(BulkChange.Item item : items)
    <tr>
      <th scope="row">${item.name()}</th>
      <td>@template.ui.badge(text = item.outcome(), tone = item.tone())</td>
      <td class="details">${frame.times().within(item.detail())}</td>
    </tr>
  @endfor
`)
`)
