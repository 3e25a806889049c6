package dev.tasuki.runbook.draft.pasted;

import static dev.tasuki.runbook.draft.DraftStep.map;

import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.runbook.draft.CheckerObjections;
import dev.tasuki.runbook.draft.Draft;
import dev.tasuki.runbook.draft.DraftStep;
import dev.tasuki.runbook.draft.DraftText;
import dev.tasuki.runbook.draft.NotUnderstoodException;
import dev.tasuki.runbook.draft.pasted.ScriptPlaces.Place;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Turns pasted commands into steps, which pass the checker inside one gate. */
public final class PastedCommands {
  /** The most characters of a pasted text. */
  public static final int LONGEST = 16_000;

  /** The most commands of a pasted text. */
  public static final int MOST = 50;

  private static final int TITLE_LENGTH = 300;

  /** An approver cannot see these, or cannot tell them from a space. */
  private static final Pattern INVISIBLE =
      Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Co}\\p{Cs}\\p{Zl}\\p{Zp}\\u00a0&&[^\\n\\t]]");

  /** It is no secret, and a line needs it to deactivate a leaked key. */
  private static final Pattern ACCESS_KEY_ID = Pattern.compile("A[KS]IA[A-Z0-9]{16}");

  private static final Pattern TRANSLATED = Pattern.compile("(?:kubectl|aws)\\s");

  /**
   * What the text has become.
   *
   * @param yaml the key {@code steps} with its list, without indentation. It belongs in a group
   *     with a gate, in a runbook whose {@code target} is the kind of the given one. It reads no
   *     parameter
   * @param notes why a line for kubectl or the AWS CLI has become a script, for the proposer
   */
  public record Steps(String yaml, List<Text> notes) {
    public Steps {
      notes = List.copyOf(notes);
    }
  }

  private final Draft draft;
  private final TypedLines typed;
  private final ScriptPlaces places;
  private final List<DraftStep> steps = new ArrayList<>();
  private final List<Text> notes = new ArrayList<>();

  /** The places at which a script has ended that left something in its shell. */
  private final Set<Place> closed = new HashSet<>();

  private PastedCommands(Target target, ScriptPlaces places, Locale language) {
    draft = new Draft(language, "", "", new CheckerObjections());
    typed = new TypedLines(draft, target);
    this.places = places;
  }

  /**
   * Makes the steps. Each is titled with its line. An irreversible action follows a read that
   * records evidence, and every script is a {@code script.run} whose called files are not bound.
   *
   * @param text without the formatting of a chat
   * @param language of the reasons that the steps give approvers
   * @throws RefusedLineException at the first line that cannot be a step
   */
  public static Steps read(String text, Target target, ScriptPlaces places, Locale language) {
    List<PastedLine> lines = lines(text.replace("\r\n", "\n"));
    PastedCommands commands = new PastedCommands(target, places, language);
    int at = 0;
    while (at < lines.size()) {
      at += commands.take(lines.subList(at, lines.size()));
    }
    return new Steps(DraftStep.yaml(commands.steps), commands.notes);
  }

  private static List<PastedLine> lines(String text) {
    if (text.length() > LONGEST) {
      throw new RefusedLineException(Text.of("draft.pasted.size", MOST, LONGEST));
    }
    Matcher invisible = INVISIBLE.matcher(text);
    if (invisible.find()) {
      String code = "U+%04X".formatted(text.codePointAt(invisible.start()));
      throw new RefusedLineException(
          Text.of("draft.pasted.invisible", lineAt(text, invisible.start()), code));
    }
    // Comments are recorded too, so the whole text is searched.
    List<String> credentials =
        DraftText.credentials(text).stream()
            .filter(ACCESS_KEY_ID.asMatchPredicate().negate())
            .toList();
    if (!credentials.isEmpty()) {
      int at = Math.max(0, text.indexOf(credentials.getFirst()));
      throw new RefusedLineException(Text.of("draft.pasted.secret", lineAt(text, at)));
    }
    List<PastedLine> lines = PastedLine.split(text);
    if (lines.isEmpty() || lines.size() > MOST) {
      throw new RefusedLineException(Text.of("draft.pasted.size", MOST, LONGEST));
    }
    return lines;
  }

  private static long lineAt(String text, int position) {
    return 1 + text.substring(0, position).chars().filter(c -> c == '\n').count();
  }

  /** Adds the steps that begin with the first line, and returns how many lines they hold. */
  private int take(List<PastedLine> rest) {
    PastedLine first = rest.getFirst();
    Optional<Place> place = places.of(first);
    if (place.isPresent() && closed.contains(place.get())) {
      throw new RefusedLineException(first, Text.of("draft.pasted.state-lost"));
    }
    boolean shares = SharedState.isSetBy(first, rest.subList(1, rest.size()));
    boolean translated = first.on().isEmpty() && TRANSLATED.matcher(first.command()).lookingAt();
    Text why =
        translated
            ? Text.of("draft.why.shell")
            : Text.of("draft.why.command", DraftText.line(first.command(), 40).split(" ", 2)[0]);
    if (translated && !shares) {
      try {
        steps.addAll(typed.steps(first, title(List.of(first))));
        return 1;
      } catch (NotUnderstoodException e) {
        UnfitScripts.check(first, e);
        why = e.text();
      }
    }
    UnfitScripts.check(first);
    if (place.isEmpty()) {
      throw new RefusedLineException(
          first, Text.of("draft.pasted.no-runner", why, places.choice()));
    }
    if (translated) {
      notes.add(Text.of("draft.pasted.script", first.number(), why));
    }
    List<PastedLine> together =
        shares
            ? rest.stream().takeWhile(line -> places.of(line).equals(place)).toList()
            : List.of(first);
    if (shares) {
      together.forEach(UnfitScripts::check);
      closed.add(place.get());
    }
    steps.add(script(together, place.get()));
    return together.size();
  }

  private DraftStep script(List<PastedLine> lines, Place place) {
    String script = lines.stream().map(PastedLine::command).collect(Collectors.joining("\n"));
    Map<String, Object> with =
        map(
            "runner",
            place.runner(),
            "host",
            place.host().orElse(""),
            "interpreter",
            Bashisms.in(script) ? Bashisms.INTERPRETER : "",
            "script",
            new DraftStep.Verbatim(script),
            RunScript.UNBOUND,
            draft.text("draft.pasted.unbound"));
    return DraftStep.action(draft.id("line" + lines.getFirst().number()), RunScript.NAME, with)
        .set("title", title(lines))
        .set("undo", map("none", draft.text("draft.pasted.undo")));
  }

  private static String title(List<PastedLine> lines) {
    String written = lines.stream().map(PastedLine::written).collect(Collectors.joining("; "));
    return DraftText.line(written.replace("\\\n", ""), TITLE_LENGTH);
  }
}
