package dev.tasuki.cli.importer;

import dev.tasuki.runbook.draft.NotUnderstoodException;
import java.util.List;
import java.util.regex.Pattern;

/** Names the formats that would otherwise be misread as Markdown or as an Automation document. */
final class UnsupportedFormats {
  private record Format(String name, String extensions, String sign) {}

  private static final List<Format> FORMATS =
      List.of(
          new Format(
              "Ansible",
              "",
              "^(?:-\\h|\\h\\h)(?:hosts|import_playbook|tasks):|\\bansible\\.builtin\\.\\w+:"),
          new Format("CloudFormation", "", "^\\h*\"?AWSTemplateFormatVersion\\b"),
          new Format("GitHub Actions", "", "^\\h+runs-on:"),
          new Format("StackStorm", "", "^runner_type:"),
          new Format("Jupyter", "ipynb", ""),
          new Format("reStructuredText", "rst|rest", "^\\.\\.\\h[\\w-]+::"),
          new Format("AsciiDoc", "adoc|asciidoc|asc", "^\\[source[,\\]]|\\A=\\h\\S"),
          new Format(
              "HTML", "x?html?", "(?i)\\A\\s*<(?:!doctype\\h+html|html|body|h[1-6]|div|p)\\b"),
          new Format(
              "Confluence", "confluence|jira", "^h[1-6]\\.\\h|^\\{(?:code|noformat)[:}]|<ac:"),
          new Format("MediaWiki", "(?:media)?wiki", "^==+\\h?[^=\\n]+==+$"),
          new Format("Org", "org", "(?i)^#\\+(?:title:|begin_src)"),
          new Format("Textile", "textile", ""),
          new Format("Shell script", "(?:ba|z)?sh|ps1|bat", "\\A#!/"),
          new Format("PDF", "pdf", ""),
          new Format("Word", "docx?", ""),
          new Format("Excel", "xlsx?", ""));

  private UnsupportedFormats() {}

  /**
   * Refuses a file by its name, and by its text unless the name says that it is Markdown.
   *
   * @throws NotUnderstoodException with the name of the format
   */
  static void refuse(String name, String text) {
    boolean markdown =
        Importer.isNamedMarkdown(name) && text.matches("(?sm).*^(?:\\h*```|#+\\h).*");
    boolean fenced = text.contains("```");
    for (Format format : FORMATS) {
      if (!format.extensions().isEmpty()
          && name.matches("(?i).*\\.(?:" + format.extensions() + ")")) {
        throw new NotUnderstoodException("draft.file.format", format.name());
      }
    }
    for (Format format : FORMATS) {
      if (!markdown
          && !fenced
          && !format.sign().isEmpty()
          && Pattern.compile("(?m)" + format.sign()).matcher(text).find()) {
        throw new NotUnderstoodException("draft.file.format", format.name());
      }
    }
  }
}
