<%-- A decorative line drawing on a grid of 16 by 16. Each Frame.Section has one under its name in lower case. --%>
@param String name
!{String path = switch (name) {
  case "dashboard" -> "M2 2h5v7H2zM9.5 2H14v3H9.5zM9.5 7.5H14V14H9.5zM2 11.5h5V14H2z";
  case "alerts" -> "M2.5 11.5 4 9V6a4 4 0 0 1 8 0v3l1.5 2.5zM6.5 14h3";
  case "objects" -> "M8 11a3 3 0 1 1-6 0 3 3 0 0 1 6 0zM7.2 8.8 13.5 2.5M12.3 3.7l2 2M10.2 5.8l1.5 1.5";
  case "inventory" -> "m2 4 1.2 1.2L5.5 3M2 11l1.2 1.2L5.5 10M8 4h6M8 8h6M8 12h6";
  case "applications" -> "M2 2.5h12v11H2zM2 5.5h12M6.5 8 5 9.5 6.5 11M9.5 8 11 9.5 9.5 11";
  case "tokens" -> "M3 7h10v7H3zM5 7V5a3 3 0 0 1 6 0v2M8 9.8v1.4";
  case "sessions" -> "M2 5h11.5L11 2.5M14 11H2.5L5 13.5";
  case "approvals" -> "M14 8A6 6 0 1 1 2 8a6 6 0 0 1 12 0zM5.5 8.2l1.8 1.8 3.2-3.7";
  case "audit" -> "M3 1.5h7l3 3v10H3zM5.5 6h3M5.5 8.7h5M5.5 11.4h5";
  case "operators" -> "M10.7 4.7a2.7 2.7 0 1 1-5.4 0 2.7 2.7 0 0 1 5.4 0zM2.5 14c.5-5.5 10.5-5.5 11 0";
  case "attestation" -> "M12 6a4 4 0 1 1-8 0 4 4 0 0 1 8 0zM5.5 9.3v5.2L8 13l2.5 1.5V9.3";
  case "nodes" -> "M2 2.5h12v4.3H2zM2 9.2h12v4.3H2zM4.5 4.65H5M4.5 11.35H5";
  case "backups" -> "M1.5 2.5h13v3h-13zM2.7 5.5v8h10.6v-8M6.5 8.5h3";
  case "mechanisms" -> "M4 4h8v8H4zM6.5 1.5V4M9.5 1.5V4M6.5 12v2.5M9.5 12v2.5M1.5 6.5H4M1.5 9.5H4M12 6.5h2.5M12 9.5h2.5";
  case "self_tests" -> "M1.5 8h2.7L6 3l4 10 1.8-5h2.7";
  case "documentation" -> "M8 4C6.5 2.7 4 2.5 1.8 3v9.5C4 12 6.5 12.2 8 13.5c1.5-1.3 4-1.5 6.2-1V3C12 2.5 9.5 2.7 8 4zv9.5";
  case "search" -> "M11.5 7a4.5 4.5 0 1 1-9 0 4.5 4.5 0 0 1 9 0zM10.3 10.3 14 14";
  case "empty" -> "M2 9l2-5.5h8L14 9v4H2zM2 9h3.5l1 1.5h3l1-1.5H14";
  default -> throw new IllegalArgumentException("unknown icon: " + name);
};}
<svg class="glyph" viewBox="0 0 16 16" aria-hidden="true"><path d="${path}"/></svg>
