package dev.tasuki.cli.importer;

import dev.tasuki.cli.importer.draft.Alternatives.Relation;
import dev.tasuki.cli.importer.draft.DraftText;
import dev.tasuki.cli.importer.draft.ProseWords;
import java.util.ArrayList;
import java.util.List;

/** Remembers the heading and the sentences before a step, which give it its title and its label. */
final class SectionProse {
  String heading = "";
  int headingLine;
  Relation relation = Relation.ALWAYS;

  /** All the prose under the heading so far. */
  final List<String> sentences = new ArrayList<>();

  /** The last sentence, without its inline commands. */
  String lead = "";

  /** A label such as "Option 2: …", which is kept until its steps are read. */
  String label = "";

  /** The last sentence as a title shows it. */
  private String leadTitle = "";

  /** The last heading that names a step, and not a part of one such as "Command". */
  private String stepHeading = "";

  void begin(String text, int line) {
    heading = text;
    stepHeading = ProseWords.PART_OF_STEP.in(text) && !stepHeading.isEmpty() ? stepHeading : text;
    relation = Relation.of(text);
    headingLine = line;
    sentences.clear();
    endStep();
  }

  /** Makes a sentence the introduction of the next step. */
  void leadWith(String text, String withoutCommands, boolean inTable) {
    lead = withoutCommands;
    leadTitle = inTable ? withoutCommands : text;
    label = Relation.of(text).isAlternative() ? text : label;
  }

  void endStep() {
    lead = "";
    leadTitle = "";
    label = "";
  }

  boolean isBackground() {
    return ProseWords.BACKGROUND_SECTION.in(heading);
  }

  /** Whether the section says what to do, even if it has no command. */
  boolean describesWork() {
    return !sentences.isEmpty()
        && (ProseWords.WORK_SECTION.in(heading) || relation.isAlternative())
        && !isBackground();
  }

  boolean announcesOutput() {
    return ProseWords.OUTPUT.in(lead.isEmpty() ? heading : lead);
  }

  String labelOfStep() {
    return label.isEmpty() ? leadTitle : label;
  }

  String titleOfStep() {
    return titleOf(leadTitle.isBlank() ? stepHeading : leadTitle);
  }

  /** The first sentence, without its number and what leads over to the command. */
  static String titleOf(String text) {
    return DraftText.line(text, 1000)
        .replaceFirst("^(\\[[\\x20xX]]|[0-9]+(?:[.-][0-9]+)*[.)．]?(?=[\\s\u3000])|[\\s|・])+", "")
        .replaceFirst("(?s)(\\.\\s+\\p{Lu}|。|\\s\\|).*", "")
        .replaceFirst("[\\s:：.|]+$", "");
  }
}
