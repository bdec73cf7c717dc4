@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.Frame.Section
@import java.util.List
@param Frame frame
<dialog id="time-zone" aria-labelledby="time-zone-title">
  <form method="dialog">
    <h2 id="time-zone-title">Time zone</h2>
    <div class="field">
      <label for="zone">Show times in</label>
      <select id="zone"></select>
      <small class="muted">The choice is stored in this browser.</small>
    </div>
    <div class="buttons">
      <button type="button" class="quiet" command="close" commandfor="time-zone">Cancel</button>
      <button type="submit">Save</button>
    </div>
  </form>
</dialog>
<dialog id="shortcuts" aria-labelledby="shortcuts-title">
  <form method="dialog">
    <h2 id="shortcuts-title">Keyboard shortcuts</h2>
    <dl class="keys">
      <div><dt><kbd>?</kbd></dt><dd>This help</dd></div>
      <div><dt><kbd>Ctrl K</kbd></dt><dd>Search</dd></div>
      <div><dt><kbd>/</kbd></dt><dd>Filter the list</dd></div>
      <div><dt><kbd>j</kbd> <kbd>k</kbd></dt><dd>Next or previous row</dd></div>
      <div><dt><kbd>↓</kbd> <kbd>↑</kbd></dt><dd>Move within a menu</dd></div>
      <div><dt><kbd>Esc</kbd></dt><dd>Close a menu or dialog</dd></div>
      @for(List<Section> group : frame.sections().values())
        @for(Section section : group)
          <div><dt><kbd>g</kbd> <kbd>${section.key()}</kbd></dt><dd>${section.title()}</dd></div>
        @endfor
      @endfor
    </dl>
    <label class="check"><input type="checkbox" id="shortcuts-on" checked><span>Use single-key shortcuts</span></label>
    <div class="buttons"><button type="submit">Close</button></div>
  </form>
</dialog>
