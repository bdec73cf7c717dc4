@import io.craton.hsm.ops.api.key.KeyFiles
@import io.craton.hsm.ops.console.page.Frame
@param Frame frame
@param KeyFiles.Exported exported
@param String name
@param String back
@template.layout(frame = frame, lead = exported.words(), actions = @`<a class="button quiet" href="${back}">Back to the key</a>`, content = @`
<p>Download the file now. It is not stored.</p>
<p><button type="button" class="primary" data-save="${name}" data-base64="${exported.file()}">Download ${name}</button></p>
`)
