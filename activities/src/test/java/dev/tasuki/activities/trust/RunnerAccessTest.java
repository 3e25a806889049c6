package dev.tasuki.activities.trust;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Proven;
import dev.tasuki.catalogue.script.ReadScript;
import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.catalogue.script.ScriptCode;
import dev.tasuki.catalogue.script.ScriptInput;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.configuration.runner.RunnerGrant;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.runbook.input.Inputs;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.start.Target;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunnerAccessTest {
  private static final String FILE =
      """
      accounts:
        shared: { id: "111111111111", regions: [eu-west-1] }
      clusters:
        training: { account: shared, environment: test, drills: true }
        staging: { account: shared, environment: test }
      runners:
        hosts:
          ssh: { hosts: [app-1], known-hosts: known_hosts }
          identities:
            deploy: { user: deploy, key: env:A }
            look: { user: look, key: env:B, reads: true }
          secrets: { admin: env:C }
          runbooks: [tidy, nightly]
          targets: [training]
          ungated: []
      """;

  private String file = FILE;
  private String runbook = "tidy";
  private Optional<String> root = Optional.empty();
  private Target target = new Target("training", "cluster", "shared", "eu-west-1", "test", "");
  private List<String> approvers = List.of("ben");
  private boolean drill;
  private final SortedMap<String, Object> with =
      new TreeMap<>(Map.of("runner", "hosts", "script", "df"));

  private record Verified(ActionCall call, Proven proven) implements Attempt {
    @Override
    public void fence() {}

    @Override
    public void progress(Map<String, Object> progress) {}

    @Override
    public Map<String, Object> lastProgress() {
      return Map.of();
    }

    @Override
    public void pause(Duration duration) {}
  }

  @Test
  void systemsManagerCarriesNoFiles() {
    file =
        FILE.replaceFirst("ssh: .*", "ssm: { instances: [i-0123456789abcdef0] }")
            .replaceAll("user: (\\w+), key: env:[AB]", "run-as: $1");
    assertThat(change().host()).isPresent();

    with.put("outputs", Map.of("report", "file"));
    assertThatThrownBy(this::change).hasMessageContaining("cannot carry files");
  }

  @Test
  void systemsManagerCarriesNoFolder() {
    file =
        FILE.replaceFirst("ssh: .*", "ssm: { instances: [i-0123456789abcdef0] }")
            .replaceAll("user: (\\w+), key: env:[AB]", "run-as: $1");
    with.put("folder", Map.of("path", "stack", "digest", "sha256:content"));
    assertThatThrownBy(this::change).hasMessageContaining("folder: null");
  }

  @Test
  void withoutApproversOnlyTheListedContentOfABranchRunsAndNeverAChosenCommit() {
    approvers = List.of();
    file = FILE.replace("ungated: []", "trust-runbook-authors: true");
    with.put("folder", Map.of("path", ".", "repository", "infra", "commit", "a".repeat(40)));
    assertThatCode(this::read).doesNotThrowAnyException();

    with.put("folder", Map.of("path", ".", "repository", "infra", "commit", "main"));
    ScriptCode code = Inputs.decode(ReadScript.CONTRACT, with).code();
    String digest = code.in("sha256:content").digest();
    assertThatThrownBy(this::read).hasMessageContaining(digest);
    file = FILE.replace("[]", "[%s, %s]".formatted(code.digest(), code.in("other").digest()));
    assertThatThrownBy(this::read).hasMessageContaining(digest);
    file = FILE.replace("[]", "[" + digest + "]");
    assertThatCode(this::read).doesNotThrowAnyException();

    with.put("folder", Map.of("path", ".", "repository", "infra", "parameter", "commit"));
    assertThatThrownBy(this::read).hasMessageContaining("always needs an approval");
    approvers = List.of("ben");
    assertThatCode(this::read).doesNotThrowAnyException();
  }

  private RunnerGrant read() {
    return decide(Inputs.decode(ReadScript.CONTRACT, with));
  }

  private RunnerGrant change() {
    return decide(Inputs.decode(RunScript.CONTRACT, with));
  }

  private RunnerGrant decide(ScriptInput input) {
    Loaded loaded = ConfigurationReader.read(Path.of("tasuki.yml"), file, new TreeMap<>(), _ -> {});
    RunnerAccess access =
        new RunnerAccess(
            loaded.configuration().orElseThrow(() -> new AssertionError(loaded.text())));
    Attempt attempt =
        new Verified(
            new ActionCall(
                with,
                target,
                new RunReference("run", "first", runbook),
                Mode.EXECUTE,
                "free",
                1,
                1,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                new Lineage(Optional.empty(), Instant.EPOCH),
                List.of()),
            new Proven(
                false,
                "aiko",
                approvers,
                root.map(id -> new RunReference("outer", "first", id)),
                Optional.empty(),
                Occasion.of("", drill)));
    RunnerGrant grant = access.grant(input, attempt);
    access.checkApproved(grant, input, attempt, _ -> "sha256:content");
    return grant;
  }

  @Test
  void theOnlyHostAndTheIdentityThatFitsAreChosen() {
    assertThat(read().host()).contains("app-1");
    assertThat(read().identity().name()).isEqualTo("look");
    assertThat(change().identity().name()).isEqualTo("deploy");
  }

  @ParameterizedTest
  @CsvSource({
    "runner, other, runners.other",
    "host, app-1.example.com, runners.hosts.ssh.hosts",
    "host, app-1:2222, runners.hosts.ssh.hosts",
    "host, root@app-1, runners.hosts.ssh.hosts",
    "identity, deploy, for script.read",
    "namespace, shop, does not apply"
  })
  void anApprovalDoesNotAllowWhatTheFileDoesNot(String input, String value, String reason) {
    with.put(input, value);

    assertThatThrownBy(this::read).hasMessageContaining(reason);
  }

  @Test
  void bothAChildAndTheRunbookThatWasStartedMustBeListed() {
    root = Optional.of("nightly");
    assertThatCode(this::read).doesNotThrowAnyException();
    root = Optional.of("other");
    assertThatThrownBy(this::read).hasMessageContaining("add \"other\" to runners.hosts.runbooks");
    root = Optional.of("nightly");
    runbook = "inner";
    assertThatThrownBy(this::read).hasMessageContaining("add \"inner\" to runners.hosts.runbooks");
  }

  @Test
  void theTargetMustBeListedAndBeWhatTheFileSays() {
    target = new Target("staging", "cluster", "shared", "eu-west-1", "test", "");
    assertThatThrownBy(this::read).hasMessageContaining("runners.hosts.targets");
    target = new Target("training", "cluster", "prod", "eu-west-1", "test", "");
    assertThatThrownBy(this::read).hasMessageContaining("disagree");
    target = Target.none();
    assertThatThrownBy(this::read).hasMessageContaining("has no target");
    file = FILE.replace("[training]", "[]");
    assertThatCode(this::read).doesNotThrowAnyException();
  }

  @Test
  void withoutApproversOnlyAListedOrTrustedScriptRuns() {
    approvers = List.of();
    String digest = Inputs.decode(ReadScript.CONTRACT, with).code().digest();
    assertThatThrownBy(this::read).hasMessageContainingAll(digest, "runners.hosts.ungated");
    assertThatThrownBy(this::change).hasMessageContaining(digest);

    file = FILE.replace("ungated: []", "ungated: [" + digest + "]");
    assertThatCode(this::read).doesNotThrowAnyException();
    with.put("interpreter", "perl");
    assertThatThrownBy(this::read).hasMessageContaining("runners.hosts.ungated");

    file = FILE.replace("ungated: []", "trust-runbook-authors: true");
    assertThatCode(this::read).doesNotThrowAnyException();
  }

  @Test
  void aScriptGetsOnlyTheSecretsOfItsIdentity() {
    with.put("secrets", Map.of("PASSWORD", "secret:runner/admin"));
    assertThatCode(this::change).doesNotThrowAnyException();
    assertThatThrownBy(this::read).hasMessageContaining("identities.look.secrets");
    with.put("secrets", Map.of("PASSWORD", "secret:env/A"));
    assertThatThrownBy(this::change).hasMessageContaining("not the runner's");
  }

  @Test
  void aDrillUsesNoHostThatATargetOutsideDrillsShares() {
    drill = true;
    assertThatCode(this::read).doesNotThrowAnyException();
    file = FILE.replace("[training]", "[training, staging]");
    assertThatThrownBy(this::read).hasMessageContaining("marked for drills");
    file = FILE.replace("hosts: [app-1]", "ec2-tags: { Role: app }");
    assertThatThrownBy(this::read).hasMessageContainingAll("shared", "not marked for drills");
  }

  private void optIn(boolean withReader) {
    file = FILE.replace("key: env:A", "key: env:A, approved-reads: true");
    file = withReader ? file : file.replaceFirst(" +look: .*\n", "");
  }

  @Test
  void anApprovedReadGetsAChangingIdentityOnlyIfThatHasOptedIn() {
    file = FILE.replaceFirst(" +look: .*\n", "");
    assertThatThrownBy(this::read).hasMessageContainingAll("approved-reads: true", "of its own");

    optIn(false);
    assertThat(read().identity().name()).isEqualTo("deploy");
  }

  @Test
  void aReadingIdentityIsPreferredUnlessTheStepNamesTheOther() {
    optIn(true);
    assertThat(read().identity().name()).isEqualTo("look");
    with.put("identity", "deploy");
    assertThat(read().identity().name()).isEqualTo("deploy");
  }

  @ParameterizedTest
  @CsvSource({"true, ungated: [%s]", "false, ungated: [%s]", "false, trust-runbook-authors: true"})
  void withoutApproversNoReadGetsAChangingIdentity(boolean withReader, String allowance) {
    optIn(withReader);
    if (withReader) {
      with.put("identity", "deploy");
    }
    String digest = Inputs.decode(ReadScript.CONTRACT, with).code().digest();
    file = file.replace("ungated: []", allowance.replace("%s", digest));
    approvers = List.of();

    assertThatThrownBy(this::read).hasMessageContaining("only with an approval");
  }
}
