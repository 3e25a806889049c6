package dev.tasuki.activities.script.run;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.script.CarriedFile;
import dev.tasuki.activities.script.PlaceDescription;
import dev.tasuki.activities.script.Reservation;
import dev.tasuki.activities.script.ReturnedFile;
import dev.tasuki.activities.script.ScriptLaunch;
import dev.tasuki.activities.script.ScriptPlace;
import dev.tasuki.activities.script.ScriptState;
import dev.tasuki.activities.script.output.OutputRecording;
import dev.tasuki.activities.script.secret.SecretMask;
import dev.tasuki.activities.script.secret.StepSecrets;
import dev.tasuki.catalogue.answer.CredentialMasking;
import dev.tasuki.catalogue.script.Preview;
import dev.tasuki.catalogue.script.PreviewScript;
import dev.tasuki.catalogue.script.ScriptFolder;
import dev.tasuki.catalogue.script.ScriptInput;
import dev.tasuki.configuration.runner.JobRunner;
import dev.tasuki.configuration.runner.LocalRunner;
import dev.tasuki.configuration.runner.PodRunner;
import dev.tasuki.configuration.runner.Runner;
import dev.tasuki.configuration.runner.RunnerGrant;
import dev.tasuki.configuration.runner.SshRunner;
import dev.tasuki.configuration.runner.SsmRunner;
import dev.tasuki.configuration.runner.UserSshRunner;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.type.FileReference;
import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The script of one step at its place, for the length of one activity. */
final class ScriptSession implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ScriptSession.class);

  /** The run stops a late script itself. The place does so a little later, if no worker came. */
  private static final Duration GRACE = Duration.ofSeconds(10);

  final ScriptInput input;
  final Attempt attempt;
  final ScriptPlace place;
  private final RunnerGrant grant;
  private final ScriptServices services;

  ScriptSession(ScriptServices services, ScriptInput input, Attempt attempt) {
    this.services = services;
    this.input = input;
    this.attempt = attempt;
    this.grant = services.access().grant(input, attempt);
    this.place = services.places().open(grant, input, attempt);
  }

  /** Refuses a script that could not get its values or keep its outputs. */
  void checkInputs() {
    input
        .env()
        .forEach((name, value) -> {
          if (CredentialMasking.isMarked(value)) {
            throw new RunbookException(
                RunbookError.INPUT_INVALID, Text.of("execution.masked-value", name));
          }
        });
    checkEncodable(Map.of("script", input.script()));
    checkEncodable(input.env());
    services.secrets().check(input.secrets(), grant.runner(), attempt);
    services.recorder().check(input.declaredOutputs());
    var _ = files();
    input.folder().ifPresent(this::folderDigest);
  }

  private String folderDigest(ScriptFolder folder) {
    return services.folders().digest(folder, attempt);
  }

  private Map<String, CarriedFile> files() {
    Map<String, CarriedFile> files = services.files().of(input, attempt);
    checkEncodable(Maps.transformValues(files, file -> file.reference().name()));
    return files;
  }

  /** Fetches a file that the script has named as an output, and returns its reference. */
  String keepFile(ScriptHandle handle, ReturnedFile file, SecretMask secrets) {
    refuseIf(secrets.isIn(file.path().substring(file.path().lastIndexOf('/') + 1)), file);
    return services
        .files()
        .carrying(
            attempt,
            () -> file.secret() ? keepSecret(handle, file) : keepOrdinary(handle, file, secrets))
        .written();
  }

  private FileReference keepSecret(ScriptHandle handle, ReturnedFile file) {
    return services
        .files()
        .keepSecret(
            attempt, handle.place(), file, to -> place.fetch(handle.reservation(), file, to));
  }

  private FileReference keepOrdinary(ScriptHandle handle, ReturnedFile file, SecretMask secrets) {
    byte[] content = fetch(handle, file);
    refuseIf(secrets.isIn(new String(content, charset())), file);
    return services.files().keep(attempt, handle.place(), file.output(), file.path(), content);
  }

  byte[] fetch(ScriptHandle handle, ReturnedFile file) {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    place.fetch(handle.reservation(), file, content::writeBytes);
    return content.toByteArray();
  }

  /** Masking would alter the file. */
  private static void refuseIf(boolean showsSecret, ReturnedFile file) {
    if (showsSecret) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID, Text.of("script-output.file-secret", file.output()));
    }
  }

  /** Keeps the masked text of a preview as an ordinary file, and returns its reference. */
  String keepText(ScriptHandle handle, byte[] text) {
    return services
        .files()
        .keep(attempt, handle.place(), "whole", Preview.WHOLE_NAME, text)
        .written();
  }

  Charset charset() {
    return grant.runner().place().charset();
  }

  /** The host would get a question mark in place of the character, which nobody has approved. */
  private void checkEncodable(Map<String, String> texts) {
    Charset encoding = charset();
    texts.forEach((name, text) -> {
      if (!encoding.equals(StandardCharsets.UTF_8) && !encoding.newEncoder().canEncode(text)) {
        throw new RunbookException(
            RunbookError.INPUT_INVALID, Text.of("execution.unencodable", name, encoding.name()));
      }
    });
  }

  ScriptHandle reserve(String name, Duration timeLimit) {
    checkApproved();
    String where = place.describe().place();
    return new ScriptHandle(place.reserve(name, timeLimit.plus(GRACE)), where, settings());
  }

  /** What an approval is bound to besides the place and the identity. */
  Map<String, String> details(PlaceDescription description) {
    Map<String, String> details = new LinkedHashMap<>(description.details());
    grant.runner().place().encoding().ifPresent(name -> details.put("encoding", name));
    // The script starts in its copy of the folder instead.
    input.folder().ifPresent(_ -> details.remove("directory"));
    return details;
  }

  boolean readsUnderChangingIdentity() {
    return input.reads() && !grant.identity().reads();
  }

  void checkApproved() {
    services.access().checkApproved(grant, input, attempt, this::folderDigest);
  }

  void start(ScriptHandle handle, List<String> interpreter, String text, Duration timeLimit) {
    checkApproved();
    if (runnerChangedSince(handle)) {
      throw new RunbookException(
          RunbookError.TARGET_CONFLICT, Text.of("execution.runner-reloaded", input.runner()));
    }
    new CalledFileDigests(input, attempt).check(place, handle.reservation());
    StepSecrets secrets = secrets();
    Stream.of(Map.of("script", text), input.env(), secrets.values()).forEach(this::checkEncodable);
    Map<String, CarriedFile> files = new TreeMap<>(files());
    input
        .folder()
        .ifPresent(it -> files.put(ScriptLaunch.FOLDER, services.folders().archive(it, attempt)));
    Map<String, String> variables = new LinkedHashMap<>(input.env());
    // The variable of an optional file that was not given is empty.
    Sets.difference(input.files().keySet(), files.keySet())
        .forEach(name -> variables.put(name, ""));
    ScriptLaunch launch =
        new ScriptLaunch(
            interpreter,
            text,
            variables,
            secrets.values(),
            timeLimit.plus(GRACE),
            files,
            role(),
            erasure());
    // The recording notes which secrets the script begins with, since it may rotate them.
    recording(handle, secrets).close();
    Supplier<ScriptHandle> start =
        () -> {
          place.start(handle.reservation(), launch, attempt::fence);
          return handle;
        };
    var _ = files.isEmpty() ? start.get() : services.files().carrying(attempt, start);
  }

  private ScriptLaunch.Role role() {
    if (input instanceof PreviewScript.Input) {
      return ScriptLaunch.Role.PREVIEW;
    }
    return input.preview().isPresent()
        ? ScriptLaunch.Role.PREVIEWED_CHANGE
        : ScriptLaunch.Role.PLAIN;
  }

  /** A folder counts as secret, since it may hold the values of sensitive variables. */
  private ScriptLaunch.Erasure erasure() {
    if (input instanceof PreviewScript.Input || ScriptFiles.returnsSecret(input)) {
      return ScriptLaunch.Erasure.AFTER_A_WAIT;
    }
    if (input.folder().isEmpty()
        && input.givenFiles().values().stream().noneMatch(FileReference::secret)) {
      return ScriptLaunch.Erasure.NEVER;
    }
    return input.returnsFiles()
        ? ScriptLaunch.Erasure.AFTER_A_WAIT
        : ScriptLaunch.Erasure.AT_THE_END;
  }

  ScriptWatch watch(ScriptHandle handle) {
    return new ScriptWatch(this, handle, recording(handle, secrets()));
  }

  /** The state of an execution whose output is not wanted. An unused reservation is revoked. */
  ScriptState state(Reservation reservation) {
    return place.observe(reservation, 0, 0, Duration.ZERO).state();
  }

  /** The executions of this step that are still at the place, whether or not the run knows them. */
  List<ScriptHandle> leftovers() {
    return place.find(ScriptNames.prefix(attempt.call())).stream()
        .map(found -> new ScriptHandle(found, place.describe().place(), settings()))
        .toList();
  }

  /** If so, a script that is not found may be running under another user or in another folder. */
  boolean runnerChangedSince(ScriptHandle handle) {
    return !handle.settings().equals(settings());
  }

  /** Leaves out what may change under a running script, such as a key or the list of hosts. */
  private String settings() {
    Object address =
        switch (grant.runner().place()) {
          case SshRunner ssh ->
              List.of(
                  grant.host().flatMap(ssh::host),
                  ssh.port(),
                  ssh.jump().map(SshRunner.Jump::host),
                  ssh.stateDirectory());
          case SsmRunner ssm -> ssm.stateDirectory();
          // Its state lies in the folder of the run, which a CI job may restore elsewhere.
          case LocalRunner local -> local.key();
          case UserSshRunner ssh -> ssh.key();
          case JobRunner job -> job.namespace();
          case PodRunner _ -> grant.workload().map(it -> it.namespace() + "/" + it.reference());
        };
    return ScriptNames.digits(
        List.of(address, grant.host(), grant.container(), grant.identity().principal()), 16);
  }

  private StepSecrets secrets() {
    return services.secrets().resolve(input.secrets(), grant.runner(), attempt);
  }

  private OutputRecording recording(ScriptHandle handle, StepSecrets secrets) {
    return services
        .recorder()
        .open(
            attempt,
            handle.reservation().name(),
            handle.place(),
            secrets,
            this::secretsOfRun,
            input.declaredOutputs())
        .decoding(charset());
  }

  /** One that this worker may not or cannot read is left to the notes of {@code RunSecrets}. */
  private List<String> secretsOfRun() {
    List<String> values = new ArrayList<>();
    for (Map.Entry<String, String> named : attempt.proven().secrets().get()) {
      try {
        Runner runner = services.access().runner(named.getKey(), attempt);
        values.addAll(
            services
                .secrets()
                .resolve(Map.of("", named.getValue()), runner, attempt)
                .values()
                .values());
      } catch (RuntimeException e) {
        LOG.debug("{} is not read for masking: {}", named.getValue(), CauseText.of(e).english());
      }
    }
    return values;
  }

  @Override
  public void close() {
    place.close();
  }
}
