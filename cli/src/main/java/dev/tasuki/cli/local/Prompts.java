package dev.tasuki.cli.local;

import dev.tasuki.cli.Terminal;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.AskedField;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.parts.OpenForm;
import dev.tasuki.runs.view.run.RollbackPreview;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Asks the user in the terminal for the answer to an {@link OpenItem} that was just shown. */
final class Prompts {
  private static final String DETAILS = "details";
  private static final String QUIT = "quit";

  private final Terminal terminal;

  /** The user has left the run waiting, with {@code quit} or Ctrl-D. */
  private static final class LeftException extends Exception {
    private static final long serialVersionUID = 1L;
  }

  Prompts(Terminal terminal) {
    this.terminal = terminal;
  }

  /**
   * Empty if the user leaves the run waiting.
   *
   * @param details shows an approval request with its details
   */
  Optional<UserReply> ask(OpenItem item, Runnable details) {
    try {
      return Optional.of(
          switch (item) {
            case OpenItem.Gate gate -> decision(gate.request(), details);
            case OpenItem.Form form -> answer(form.form());
            case OpenItem.Held held -> wayOn(held.run(), held.step());
          });
    } catch (LeftException e) {
      return Optional.empty();
    }
  }

  boolean agrees(String question) {
    try {
      return choice(question, List.of("yes", "no")).equals("yes");
    } catch (LeftException e) {
      return false;
    }
  }

  private UserReply decision(OpenApproval request, Runnable details) throws LeftException {
    List<String> words = List.of("yes", "no", DETAILS);
    String word = choice("local.ask.approve", words);
    while (word.equals(DETAILS)) {
      details.run();
      word = choice("local.ask.approve", words);
    }
    if (!word.equals("yes")) {
      return UserReply.of(OpenItem.DENY, required(text("local.ask.reason")));
    }
    String typed =
        request.confirm().isEmpty() ? "" : required(text("cli.confirm.type", request.confirm()));
    return new UserReply(UserReply.APPROVE, false, new TreeMap<>(), "", "", typed);
  }

  private UserReply answer(OpenForm form) throws LeftException {
    SortedMap<String, Object> values = new TreeMap<>();
    for (AskedField field : form.fields()) {
      String question = field.name() + ": ";
      String typed = field.required() ? required(question) : line(question);
      if (!typed.isEmpty()) {
        values.put(field.name(), typed);
      }
    }
    if (form.fields().isEmpty() || !form.checklist().isEmpty()) {
      var _ = choice("local.ask.done", List.of(OpenItem.DONE));
    }
    return new UserReply(OpenItem.DONE, false, values, "", "", "");
  }

  private UserReply wayOn(RunView run, HeldStep step) throws LeftException {
    String word = choice("local.ask.way", step.wayWords());
    SortedMap<String, Object> values = new TreeMap<>();
    if (word.equals(WayOn.RETRY.word())) {
      boolean needsInputs = step.code().equals(RunbookError.UNDO_VALUES_UNKNOWN.id());
      for (String input : needsInputs ? step.changeable() : List.<String>of()) {
        values.put(input, required(input + ": "));
      }
      return new UserReply(word, false, values, "", "", "");
    }
    if (word.equals(WayOn.RETRY_FAILED.word())) {
      return UserReply.of(word, "");
    }
    if (word.equals(WayOn.ABORT.word())) {
      boolean undo =
          run.changeCount() > 0
              && choice("local.ask.undo", RollbackPreview.choicesOfAnAbort(run)).equals("undo");
      return UserReply.abort(undo, required(text("local.ask.reason")));
    }
    boolean done = word.equals(OpenItem.DONE);
    for (String output : done ? step.needed() : List.<String>of()) {
      values.put(output, required(output + ": "));
    }
    String proof = done && step.proof() ? required(text("local.ask.proof")) : "";
    return new UserReply(word, false, values, required(text("local.ask.reason")), proof, "");
  }

  /** There is no default, so that a stray Enter decides nothing. */
  private String choice(String key, List<String> words) throws LeftException {
    String question = "%s [%s/%s] ".formatted(text(key), String.join("/", words), QUIT);
    while (true) {
      // A Japanese input method types letters of full width.
      String typed =
          Normalizer.normalize(line(question), Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
      String word =
          switch (typed) {
            case "y", "はい" -> "yes";
            case "n", "いいえ" -> "no";
            case QUIT, "q" -> throw new LeftException();
            default -> typed;
          };
      if (words.contains(word)) {
        return word;
      }
    }
  }

  private String required(String question) throws LeftException {
    String typed = line(question);
    while (typed.isEmpty()) {
      typed = line(question);
    }
    return typed;
  }

  private String line(String question) throws LeftException {
    return terminal.ask().apply(question).orElseThrow(LeftException::new).strip();
  }

  private String text(String key, Object... arguments) {
    return Text.of(key, arguments).in(terminal.language());
  }
}
