package dev.tasuki.journal.bundle;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.journal.chain.JournalNames;
import dev.tasuki.journal.chain.StoredEntry;
import dev.tasuki.protocol.journal.IncidentEntries;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The pages of a bundle, without scripts. A check makes them anew and compares, so their bytes are
 * part of the format: another layout or wording is a new {@link Layout}, with the earlier ones kept
 * for old bundles.
 */
final class EvidencePage {
  private static final List<String> OF_PEOPLE =
      List.of("start", "decision", "break-glass", "command", "answer", "review", "end");
  private static final List<String> OF_CHANGES = List.of("outcome", "lost", "probe");

  private final Locale language;
  private final String run;
  private final StringBuilder page = new StringBuilder();

  private final Layout layout;
  private final ChangedObjects objects;

  enum Layout {
    RELEASED,
    /** The table of changes names what each was made to. */
    WITH_OBJECTS
  }

  private EvidencePage(String run, Locale language, Layout layout, List<StoredEntry> entries) {
    this.layout = layout;
    this.objects = new ChangedObjects(entries);
    this.run = run;
    this.language = language;
    page.append(
        """
        <!doctype html>
        <html lang="%1$s"><meta charset="utf-8">
        <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
        <title>%2$s</title>
        <style>
        body { font: 15px/1.5 sans-serif; margin: 2em auto; max-width: 75em; padding: 0 1em }
        table { border-collapse: collapse; width: 100%% }
        th, td { border-top: 1px solid #ccc; padding: .4em .6em; text-align: left; vertical-align: top }
        td:last-child { overflow-wrap: anywhere; width: 55%% }
        ul { margin: 0; padding-left: 1.2em } summary { color: #555 }
        </style>
        <h1>%2$s</h1>
        <p>%3$s</p>
        """
            .formatted(
                language.getLanguage(),
                escaped(Text.of("evidence-page.title", run).in(language)),
                Text.of("evidence-page.verify").in(language)));
  }

  /** By the names of their files. */
  static Map<String, byte[]> all(String run, List<StoredEntry> entries, Layout layout) {
    return Map.of(
        "evidence.html",
        new EvidencePage(run, Locale.ENGLISH, layout, entries).of(entries),
        "evidence.ja.html",
        new EvidencePage(run, Locale.JAPANESE, layout, entries).of(entries));
  }

  private byte[] of(List<StoredEntry> entries) {
    List<StoredEntry> log =
        entries.stream().filter(one -> one.entry().kind().equals(IncidentEntries.KIND)).toList();
    if (!log.isEmpty()) {
      table("evidence-page.incident", log, false);
    }
    table(
        "evidence-page.people",
        entries.stream().filter(one -> OF_PEOPLE.contains(one.entry().kind())).toList(),
        false);
    Set<String> answered =
        entries.stream().flatMap(one -> one.named("intent").stream()).collect(Collectors.toSet());
    table(
        "evidence-page.changes",
        entries.stream()
            .filter(one ->
                OF_CHANGES.contains(one.entry().kind())
                    || (one.entry().kind().equals("intent")
                        && !answered.contains(one.entry().id())))
            .toList(),
        false);
    table("evidence-page.all", entries, true);
    return page.append("</html>\n").toString().getBytes(UTF_8);
  }

  private void table(String title, List<StoredEntry> entries, boolean withDetails) {
    page.append("<h2>")
        .append(Text.of(title).in(language))
        .append("</h2>\n<table><tr><th>")
        .append(Text.of("evidence-page.columns").in(language).replace("|", "<th>"))
        .append('\n');
    for (StoredEntry one : entries) {
      JournalEntry entry = one.entry();
      String step =
          entry.run().equals(run) || entry.run().isEmpty()
              ? entry.step()
              : entry.run().replace(run + ":", "") + " / " + entry.step();
      page.append("<tr>");
      Stream.of(entry.at().toString(), entry.kind(), entry.person(), step, entry.text())
          .forEach(cell -> page.append("<td>").append(escaped(cell)));
      if (layout == Layout.WITH_OBJECTS && title.equals("evidence-page.changes")) {
        value(objects.of(one));
      }
      if (withDetails) {
        EvidenceBundle.files(List.of(one))
            .forEach(digest ->
                page.append(
                    " <a href=\"%s\">%s</a>"
                        .formatted(
                            JournalNames.file(digest),
                            Text.of("evidence-page.file").in(language))));
        page.append("<details><summary>#").append(one.number()).append("</summary>");
        value(entry.details());
        page.append("</details>");
      } else if (entry.details().get("auditIds") instanceof List<?> ids) {
        value(ids);
      }
      page.append('\n');
    }
    page.append("</table>\n");
  }

  private void value(@Nullable Object value) {
    if (value instanceof Map<?, ?> fields) {
      page.append("<ul>");
      fields.forEach((name, field) -> {
        page.append("<li><b>").append(escaped(String.valueOf(name))).append("</b> ");
        value(field);
      });
      page.append("</ul>");
    } else if (value instanceof List<?> items) {
      page.append("<ul>");
      items.forEach(item -> {
        page.append("<li>");
        value(item);
      });
      page.append("</ul>");
    } else {
      page.append(escaped(String.valueOf(value)));
    }
  }

  private static String escaped(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
  }
}
