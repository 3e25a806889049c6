package dev.tasuki.sandbox.aws;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.sandbox.aws.scenario.AwsScenario;
import dev.tasuki.sandbox.aws.scenario.ScenarioSimulator;
import dev.tasuki.sandbox.aws.wire.IncomingRequest;
import dev.tasuki.sandbox.aws.wire.WireCall;
import dev.tasuki.sandbox.aws.wire.WireModels;
import dev.tasuki.sandbox.aws.wire.WireOperation;
import dev.tasuki.sandbox.fake.Barrier;
import dev.tasuki.sandbox.fake.Barriers;
import dev.tasuki.sandbox.fake.ChangingRequest;
import dev.tasuki.sandbox.fake.Effect;
import dev.tasuki.sandbox.fake.EffectLog;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.sandbox.fake.LoopbackHttp.Request;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import dev.tasuki.sandbox.fake.Moment;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.yaml.SourceText;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * AWS on this machine: simulates scenarios, leaves the rest to moto, records every change and can
 * hold any request. Thread-safe.
 */
public final class FakeAws implements AutoCloseable {
  /** The account of a key that says nothing else. */
  public static final String ACCOUNT = "123456789012";

  private static final int REMEMBERED = 10_000;
  private static final Pattern NAMING =
      Pattern.compile("(?i).*(id|name|arn|identifier|url|bucket|resource)s?");

  private final WireModels models;
  private final Optional<MotoClient> moto;
  private final String region;
  private final IssuedSessions sessions = new IssuedSessions();
  private final Barriers<AwsRequest> barriers = new Barriers<>();
  private final Deque<AwsRequest> requests = new ArrayDeque<>();
  private final LoopbackHttp http;
  private volatile EffectLog effects = new EffectLog();
  private ScenarioSimulator player = new ScenarioSimulator(InstantSource.system());

  private FakeAws(int port, WireModels models, Optional<MotoClient> moto, String region) {
    this.models = models;
    this.moto = moto;
    this.region = region;
    this.http = LoopbackHttp.start(port, this::serve);
  }

  /**
   * Starts it before moto.
   *
   * @param port of 127.0.0.1; 0 for any that is free
   * @param moto base URL of a moto server, without a slash at the end
   * @param region of the calls that the fake makes itself
   */
  public static FakeAws start(int port, WireModels models, URI moto, String region) {
    return new FakeAws(port, models, Optional.of(new MotoClient(moto)), region);
  }

  /** Starts it without moto, on a free port. */
  public static FakeAws alone(WireModels models, String region) {
    return new FakeAws(0, models, Optional.empty(), region);
  }

  /** The endpoint for clients, without a slash at the end. */
  public String url() {
    return http.url();
  }

  /** Adds a scenario. Its entries come before those of earlier ones. */
  public synchronized void play(AwsScenario scenario) {
    player.add(scenario, ACCOUNT, region, call -> behind(call, ""));
  }

  /** The same from YAML. */
  public void play(String yaml) {
    play(AwsScenario.read(new SourceText("scenario", yaml), models, Locale.ENGLISH));
  }

  /** From now on every operation is answered with all members, also as a dry run. */
  public void answerEverything() {
    play(
        "answers: [{operation: '*', when: {DryRun: true}, fill: true}, {operation: '*', fill: true}]");
  }

  /**
   * Makes a call that meets no fault or barrier and is not recorded.
   *
   * @param parameters in YAML or JSON
   * @throws IllegalArgumentException if it is refused
   */
  public synchronized JsonNode call(String operation, String parameters) {
    return player.call(ownCall(operation, parameters), call -> behind(call, ""));
  }

  /** A resource of a scenario by {@code kind/name}; a missing node if there is none. */
  public synchronized JsonNode resource(String name) {
    return player.resource(name).orElse(MissingNode.getInstance());
  }

  /** The last 10,000, in the order of their arrival. */
  public synchronized List<AwsRequest> requests() {
    return List.copyOf(requests);
  }

  /**
   * The {@code uid} of each is {@code account/region}, its {@code change} the parameters without a
   * client token.
   */
  public EffectLog effects() {
    return effects;
  }

  /** The ARN of who signed a request. */
  public String caller(AwsRequest request) {
    return sessions.caller(request.accessKey());
  }

  /** The secret keys and tokens of all roles that were assumed. */
  public List<String> sessionSecrets() {
    return sessions.secrets();
  }

  /** Holds every request that matches, at the given moment. */
  public Barrier hold(Predicate<AwsRequest> matcher, Moment moment) {
    return barriers.hold(matcher, moment);
  }

  /** Forgets scenarios with their resources and tokens, so that moto answers again. */
  public synchronized void forgetScenarios() {
    player = new ScenarioSimulator(InstantSource.system());
  }

  /** Forgets scenarios, tokens, barriers, requests and effects. Sessions and what moto has stay. */
  public synchronized void reset() {
    barriers.releaseAll();
    forgetScenarios();
    effects = new EffectLog();
    requests.clear();
  }

  /** Makes an Auto Scaling group in moto with so many running instances; no recorded change. */
  public void createGroup(String name, String zone, int instances) {
    askMoto(
        "autoscaling:CreateLaunchConfiguration",
        Map.of(
            "LaunchConfigurationName",
            name,
            "ImageId",
            "ami-12c6146b",
            "InstanceType",
            "m5.large"));
    askMoto(
        "autoscaling:CreateAutoScalingGroup",
        Map.of(
            "AutoScalingGroupName",
            name,
            "LaunchConfigurationName",
            name,
            "MinSize",
            instances,
            "MaxSize",
            instances + 2,
            "DesiredCapacity",
            instances,
            "AvailabilityZones",
            List.of(zone)));
  }

  /** The instances that a group in moto has now. */
  public List<GroupInstance> instances(String group) {
    return askMoto(
            "autoscaling:DescribeAutoScalingGroups",
            Map.of("AutoScalingGroupNames", List.of(group)))
        .at("/AutoScalingGroups/0/Instances")
        .valueStream()
        .map(one ->
            new GroupInstance(
                one.path("InstanceId").asText(),
                one.path("AvailabilityZone").asText(),
                one.path("LifecycleState").asText()))
        .toList();
  }

  @Override
  public void close() {
    barriers.releaseAll();
    http.close();
    moto.ifPresent(MotoClient::close);
  }

  private synchronized JsonNode askMoto(String operation, Map<String, Object> parameters) {
    WireCall call = ownCall(operation, Json.write(parameters));
    return call.members(behind(call, ""));
  }

  private WireCall ownCall(String name, String parameters) {
    WireOperation operation =
        models
            .operation(name)
            .orElseThrow(() -> new IllegalArgumentException("AWS has no operation " + name));
    return WireCall.of(operation, AwsScenario.parameters(operation, parameters), ACCOUNT, region);
  }

  private Optional<Response> serve(Request request) throws InterruptedException {
    IncomingRequest incoming = new IncomingRequest(models, request);
    WireCall call;
    try {
      call =
          incoming
              .call(sessions.account(incoming.accessKey()))
              .orElseThrow(() -> new IllegalArgumentException("no model has such an operation"));
    } catch (IllegalArgumentException e) {
      String what = "%s %s: %s".formatted(request.method(), request.rawPath(), e.getMessage());
      return Optional.of(
          incoming.refuse(
              WireCall.NOT_IMPLEMENTED,
              "the fake AWS does not implement " + ShortText.of(what, 300)));
    }
    AwsRequest asked = AwsRequest.of(call, incoming.accessKey());
    Thread.sleep(arrive(asked, call));
    if (!barriers.pass(asked, Moment.BEFORE_EFFECT)) {
      return Optional.empty();
    }
    Optional<Response> answer =
        answer(
            call,
            onward ->
                moto.isPresent() && onward.equals(call) && !call.protocol().binary()
                    ? moto.get().forward(call, request)
                    : behind(onward, asked.accessKey()));
    return barriers.pass(asked, Moment.AFTER_EFFECT) ? answer : Optional.empty();
  }

  /** Records the request, and says how long it is to wait. */
  private synchronized Duration arrive(AwsRequest asked, WireCall call) {
    if (requests.size() == REMEMBERED) {
      requests.removeFirst();
    }
    requests.add(asked);
    return player.delay(call);
  }

  /** One at a time: of two changes of one group at once, moto loses one. */
  private synchronized Optional<Response> answer(
      WireCall call, Function<WireCall, Response> behind) {
    ScenarioSimulator.PlayedCall played = player.play(call, behind);
    played.answer().ifPresent(answer -> sessions.note(call, answer));
    if (call.changing()) {
      effects.add(
          new ChangingRequest(
              effect(call),
              played.answer().map(Response::status).orElse(0),
              played.changed(),
              Instant.now()));
    }
    return played.answer();
  }

  private Response behind(WireCall call, String accessKey) {
    return moto.map(client -> client.answer(call))
        .or(() -> sessions.answer(call, accessKey))
        .orElseGet(() -> call.notPlayed("no scenario answers it; add it to \"answers\""));
  }

  private static Effect effect(WireCall call) {
    ObjectNode change = call.parameters().deepCopy();
    call.operation().tokenMember().ifPresent(change::remove);
    String name =
        change
            .propertyStream()
            .filter(member -> NAMING.matcher(member.getKey()).matches())
            .map(member ->
                member.getValue().isArray() ? member.getValue().path(0) : member.getValue())
            .filter(JsonNode::isTextual)
            .map(JsonNode::asText)
            .findFirst()
            .orElse("");
    return new Effect(
        call.operation().name(),
        call.operation().serviceName(),
        name,
        call.account() + "/" + call.region(),
        change.toString());
  }
}
