<%-- A short state. Tones: good, warn, bad, or empty for neutral. --%>
@param String text
@param String tone = ""
<span class="pill ${tone}">${text}</span>
