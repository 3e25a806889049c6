package dev.tasuki.activities.tests.aws;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.tasuki.activities.aws.AccountAccess;
import dev.tasuki.activities.aws.ConfiguredAccounts;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.aws.sdk.SdkCalls;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Proven;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.CountedTargets;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.protocol.activity.TargetClaim;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.start.Target;
import dev.tasuki.sandbox.aws.AwsRequest;
import dev.tasuki.sandbox.aws.FakeAws;
import dev.tasuki.sandbox.aws.FakeAwsSetup;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The account {@code shop} at a fake, reached as a worker reaches it. */
final class AccountUnderTest implements AutoCloseable {
  static final String ROLES =
      """
      read: { role: "arn:aws:iam::123456789012:role/tasuki-read" }, \
      change: { role: "arn:aws:iam::123456789012:role/ops/tasuki-change", external-id: "env:OUTER" }\
      """;

  final FakeAws aws;
  final TasukiConfiguration configuration;
  final ConfiguredAccounts accounts;
  final SdkCalls calls;
  String key = "123456789012";
  String approvedId = "123456789012";
  Mode mode = Mode.EXECUTE;
  Map<String, Object> input = Map.of("operation", "any");
  Runnable duringPause = () -> {};
  private CountedTargets counted = CountedTargets.NONE;
  private int steps;

  AccountUnderTest(Path folder, String keys) throws IOException {
    this(FakeAwsSetup.alone(), folder, keys);
  }

  AccountUnderTest(FakeAws aws, Path folder, String keys) throws IOException {
    this.aws = aws;
    String place =
        "regions: [eu-west-1], endpoint: \"%s\", access-key-id: \"env:ID\", secret-access-key: \"env:KEY\""
            .formatted(aws.url());
    String text =
        """
        accounts:
          shop: { id: "123456789012", %s, %s }
          audit: { id: "999999999999", %s, protected: true }
        clusters:
          far: { account: shop, region: eu-north-1 }
        """
            .formatted(place, keys, place);
    configuration =
        ConfigurationReader.read(
                Files.writeString(folder.resolve("tasuki.yml"), text), new TreeMap<>())
            .configuration()
            .orElseThrow();
    accounts =
        new ConfiguredAccounts(
            configuration.accounts(),
            reference -> reference.text().equals("env:ID") ? key : "planted");
    calls =
        new SdkCalls(new AccountAccess(accounts, configuration.clusters().values(), this::claim));
  }

  private TargetClaim.Totals claim(TargetClaim claim) {
    TargetClaim.Totals totals = counted.totals(claim);
    counted = counted.after(claim);
    return totals;
  }

  /** From text such as {@code ec2 StopInstances instanceIds: [i-1]}. */
  static AwsCall call(String written) {
    String[] parts = (written + " ").split(" ", 3);
    try {
      return AwsCall.of(
          parts[0], parts[1], Json.tree(new YAMLMapper().readTree("{" + parts[2] + "}")));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Sends it as a step of its own, to a fake that would take it. */
  void change(String written) {
    AwsCall call = call(written);
    aws.play(
        "answers: [{ operation: '%s:%s', answer: {} }]"
            .formatted(call.service(), call.operation()));
    calls.change(step(), call);
  }

  List<AwsRequest> asked(String action) {
    return aws.requests().stream().filter(request -> request.action().equals(action)).toList();
  }

  Attempt step() {
    Target shop =
        new Target(
            "shop",
            "account",
            "shop",
            "eu-west-1",
            "production",
            "",
            Optional.empty(),
            Optional.of(approvedId),
            Optional.empty());
    return new ApprovedStep(
        new ActionCall(
            new TreeMap<>(input),
            shop,
            new RunReference("stop:shop:7f", "1b2c3d4e", "stop"),
            mode,
            "step" + steps++,
            1,
            1,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            new Lineage(Optional.empty(), Instant.EPOCH),
            List.of()),
        () -> duringPause.run());
  }

  private record ApprovedStep(ActionCall call, Runnable duringPause) implements Attempt {
    @Override
    public Proven proven() {
      return new Proven(
          false, "ichiro", List.of("aiko"), Optional.empty(), Optional.empty(), Optional.empty());
    }

    @Override
    public void fence() {}

    @Override
    public void progress(Map<String, Object> progress) {}

    @Override
    public Map<String, Object> lastProgress() {
      return Map.of();
    }

    @Override
    public void pause(Duration duration) {
      duringPause.run();
    }
  }

  @Override
  public void close() {
    calls.close();
    accounts.close();
    aws.close();
  }
}
