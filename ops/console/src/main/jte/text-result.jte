@import io.craton.hsm.ops.console.page.Frame
@param Frame frame
@param String lead
@param String text
@param String file
@param String back
@template.layout(frame = frame, lead = lead, actions = @`<a class="button quiet" href="${back}">Back</a>`, content = @`
@template.ui.text(value = text, what = "the file " + file, file = file)
`)
