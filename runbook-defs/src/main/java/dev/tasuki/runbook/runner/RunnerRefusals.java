package dev.tasuki.runbook.runner;

import dev.tasuki.catalogue.script.PreviewScript;
import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.catalogue.script.ScriptFolder;
import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.configuration.runner.Runner;
import dev.tasuki.configuration.runner.RunnerIdentity;
import dev.tasuki.configuration.runner.RunnerRules;
import dev.tasuki.runbook.script.WrittenScript;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Applies the worker's {@link RunnerRules} to those inputs of a call that are written out. */
public final class RunnerRefusals {
  private final RunnerCall call;
  private final List<AtInput> found = new ArrayList<>();

  /** Why a worker would refuse a call, and the input that this is about. */
  public record AtInput(String input, Text why) {}

  private RunnerRefusals(RunnerCall call) {
    this.call = call;
  }

  public static List<AtInput> of(RunnerCall call, Map<String, Runner> runners) {
    RunnerRefusals refusals = new RunnerRefusals(call);
    refusals.check("runner", () -> refusals.checkAll(RunnerRules.of(runners, call.runner())));
    return List.copyOf(refusals.found);
  }

  private void checkAll(RunnerRules rules) {
    call.runbooks().forEach(id -> check("runner", () -> rules.checkRunbook(id)));
    if (!call.targets().isEmpty()
        && call.targets().stream()
            .noneMatch(one -> rules.runner().targets().contains(one.name()))) {
      check("runner", () -> rules.checkTarget(call.targets().getFirst()));
    }
    if (!ScriptRules.applyTo(call.action())) {
      return;
    }
    boolean hasIdentity = check("identity", () -> checkIdentity(rules));
    RunnerRules.PLACE_INPUTS.stream()
        .filter(call.with()::containsKey)
        .forEach(input -> check(input, () -> rules.checkApplies(input)));
    if (ScriptRules.carriesFiles(call.with())) {
      check(RunScript.FILES, rules::checkCarriesFiles);
    }
    if (call.with().containsKey(ScriptFolder.KEY)) {
      check("script", rules::checkCarriesFolder);
    }
    if (call.isKnown("host")) {
      check("host", () -> rules.host(call.literal("host")));
    }
    if (call.isKnown("namespace") && call.isKnown("workload")) {
      check(
          "workload",
          () ->
              rules
                  .workload(call.literal("namespace"), call.literal("workload"))
                  .ifPresent(workload ->
                      check(
                          "container",
                          () -> rules.container(workload, call.literal("container")))));
    }
    // A listed digest is of no use to a script that has no identity.
    if (hasIdentity && !asksForApproval()) {
      call.ungatedDigest().ifPresent(digest -> check("script", () -> checkUngated(rules, digest)));
      call.unpinnedFolder()
          .filter(_ -> !call.gated())
          .ifPresent(folder -> check("script", () -> rules.checkMayBeListed(folder)));
    }
  }

  /** A preview that the runner does not allow without a gate gets a request of its own. */
  private boolean asksForApproval() {
    return call.action().equals(PreviewScript.NAME);
  }

  private void checkUngated(RunnerRules rules, String digest) {
    Runner runner = rules.runner();
    String former =
        WrittenScript.of(call.action(), call.with()).orElseThrow().withoutStrictness().digest();
    if (!runner.trustsAuthors()
        && !runner.ungated().contains(digest)
        && runner.ungated().contains(former)) {
      throw new RunbookException(
          RunbookError.NOT_LISTED,
          Text.of("script-step.renew.ungated", runner.name(), digest, former));
    }
    rules.checkUngated(digest);
  }

  private void checkIdentity(RunnerRules rules) {
    boolean reads = ScriptRules.reads(call.action());
    RunnerIdentity identity = rules.identity(call.literal("identity"), reads);
    checkSecrets(rules, identity);
    if (reads && !call.gated() && !asksForApproval()) {
      rules.checkUngatedRead(identity);
    }
  }

  private void checkSecrets(RunnerRules rules, RunnerIdentity identity) {
    if (call.with().get("secrets") instanceof Map<?, ?> secrets) {
      secrets.forEach((variable, value) ->
          RunnerCall.literalText(value)
              .ifPresent(reference ->
                  check(
                      "secrets",
                      () -> rules.checkSecret(identity, variable.toString(), reference))));
    }
  }

  private boolean check(String input, Runnable rule) {
    try {
      rule.run();
      return true;
    } catch (RunbookException refused) {
      // The runner is often inherited, and the script shows which step lacks an identity.
      String fallback = input.equals("identity") ? "script" : "runner";
      found.add(new AtInput(call.with().containsKey(input) ? input : fallback, refused.text()));
      return false;
    }
  }
}
