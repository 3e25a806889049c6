package dev.tasuki.cli.local;

import dev.tasuki.cli.Api;
import dev.tasuki.protocol.api.AnswerRequest;
import dev.tasuki.protocol.api.CommandRequest;
import dev.tasuki.protocol.api.DecisionRequest;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.parts.OpenForm;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * The user's answer to an {@link OpenItem}, from a prompt or from options. It is bound to the
 * revision that was shown.
 *
 * @param word {@link #APPROVE}, {@code deny}, or that of a way on; {@code done} also answers a form
 * @param undo whether an abort rolls the changes back
 * @param values the fields of a form, or the inputs or outputs of a held step
 */
record UserReply(
    String word,
    boolean undo,
    SortedMap<String, Object> values,
    String reason,
    String proof,
    String confirmation) {
  static final String APPROVE = "approve";

  static UserReply of(String word, String reason) {
    return new UserReply(word, false, new TreeMap<>(), reason, "", "");
  }

  static UserReply abort(boolean undo, String reason) {
    return new UserReply(WayOn.ABORT.word(), undo, new TreeMap<>(), reason, "", "");
  }

  Answer sendTo(Api api, OpenItem item) {
    return switch (item) {
      case OpenItem.Gate(RunView run, OpenApproval request) ->
          post(
              api,
              run,
              "decisions",
              new DecisionRequest(
                  request.gate(),
                  request.revision(),
                  request.digest(),
                  word.equals(APPROVE) ? Verdict.APPROVE : Verdict.DENY,
                  reason,
                  clickId(),
                  Optional.of(confirmation).filter(text -> !text.isEmpty()),
                  false));
      case OpenItem.Form(RunView run, OpenForm form) ->
          post(
              api,
              run,
              "answers",
              new AnswerRequest(
                  form.path(),
                  form.revision(),
                  values,
                  IntStream.rangeClosed(1, form.checklist().size()).boxed().toList(),
                  clickId()));
      case OpenItem.Held(RunView run, HeldStep step) ->
          command(api, run, step.path(), step.revision());
    };
  }

  /** Sends an abort to the whole run. */
  Answer sendTo(Api api, RunView run) {
    return command(api, run, "", 0);
  }

  private Answer command(Api api, RunView run, String path, int revision) {
    WayOn way = WayOn.ofWord(word).orElseThrow();
    return post(
        api,
        run,
        "commands",
        new CommandRequest(path, revision, way, undo, reason, clickId(), values, proof));
  }

  private static Answer post(Api api, RunView run, String kind, Object request) {
    return api.post("runs/" + Api.encoded(run.id()) + "/" + kind, request, Answer.class).value();
  }

  private static String clickId() {
    return UUID.randomUUID().toString();
  }
}
