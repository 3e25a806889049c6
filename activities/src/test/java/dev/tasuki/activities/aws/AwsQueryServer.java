package dev.tasuki.activities.aws;

import static java.util.stream.Collectors.joining;

import com.sun.net.httpserver.HttpExchange;
import dev.tasuki.activities.aws.sdk.SdkCalls;
import dev.tasuki.activities.dispatch.LoopbackServer;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.configuration.targets.AccountLimits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Auto Scaling and EC2 of one account over HTTP, with one instance; records what is asked. */
final class AwsQueryServer implements AutoCloseable {
  private static final Pattern ACTION = Pattern.compile("Action=([A-Za-z]+)");

  private final LoopbackServer server;
  private final List<String> bodies = new ArrayList<>();
  private String instanceId = "i-0123456789abcdef0";
  private String group = "workers";
  private final List<String> others = new ArrayList<>();
  private String lifecycle = "InService";
  private String ec2State = "running";
  private int terminateStatus = 200;

  AwsQueryServer() {
    server = new LoopbackServer(this::serve);
  }

  ConfiguredAccounts accounts() {
    return clients(shop(Optional.of(server.url())));
  }

  SdkCalls calls() {
    return QueuedAws.calls(server.url());
  }

  /** Clients of one account, at this place. */
  static ConfiguredAccounts clients(String url) {
    return clients(shop(Optional.of(url)));
  }

  static ConfiguredAccounts clients(Account account) {
    return new ConfiguredAccounts(
        new TreeMap<>(Map.of(account.name(), account)),
        reference -> reference.text().equals("env:ID") ? "AKIAOWN" : "own-secret");
  }

  static Account shop(Optional<String> endpoint) {
    return new Account(
        "shop",
        "production",
        "123456789012",
        "",
        List.of("eu-west-1"),
        endpoint,
        Optional.of(new SecretReference("env:ID")),
        Optional.of(new SecretReference("env:KEY")),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        AccountLimits.DEFAULT);
  }

  /** As Auto Scaling sees the instance; empty: in no group. */
  synchronized void instance(String groupLifecycle, String state) {
    lifecycle = groupLifecycle;
    ec2State = state;
  }

  synchronized void member(String id, String ofGroup) {
    instanceId = id;
    group = ofGroup;
  }

  /** One more instance of the group. */
  synchronized void other(String id) {
    others.add(id);
  }

  /** How many requests were none that only describe. */
  synchronized long changes() {
    return bodies.stream().filter(body -> !body.contains("Action=Describe")).count();
  }

  synchronized void terminateAnswers(int status) {
    terminateStatus = status;
  }

  synchronized List<String> asked(String action) {
    return bodies.stream().filter(body -> body.contains("Action=" + action + "&")).toList();
  }

  @Override
  public void close() {
    server.close();
  }

  private void serve(HttpExchange exchange) throws IOException {
    String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    String answer;
    int status;
    synchronized (this) {
      bodies.add(body);
      Matcher action = ACTION.matcher(body);
      String name = action.find() ? action.group(1) : "";
      status = name.startsWith("Terminate") ? terminateStatus : 200;
      answer = answer(name, status);
    }
    LoopbackServer.answer(exchange, status, "text/xml", answer);
  }

  private String answer(String action, int status) {
    return switch (action) {
      case "DescribeAutoScalingInstances" ->
          lifecycle.isEmpty()
              ? wrapped(action, "<AutoScalingInstances/>")
              : wrapped(
                  action,
                  "<AutoScalingInstances>"
                      + others.stream().map(id -> details(id, "InService")).collect(joining())
                      + details(instanceId, lifecycle)
                      + "</AutoScalingInstances>");
      case "TerminateInstanceInAutoScalingGroup" ->
          status == 200
              ? wrapped(action, "<Activity><ActivityId>activity-1</ActivityId></Activity>")
              : "<ErrorResponse><Error><Code>InternalFailure</Code><Message>oops</Message></Error>"
                  + "</ErrorResponse>";
      case "GetCallerIdentity" ->
          wrapped(
              action, "<Account>123456789012</Account><Arn>arn:aws:iam::123456789012:root</Arn>");
      case "DescribeInstances" ->
          "<DescribeInstancesResponse><reservationSet><item><instancesSet><item><instanceId>"
              + instanceId
              + "</instanceId><instanceState><name>"
              + ec2State
              + "</name></instanceState></item></instancesSet></item></reservationSet>"
              + "</DescribeInstancesResponse>";
      default -> "<ErrorResponse/>";
    };
  }

  private String details(String id, String state) {
    return ("<member><InstanceId>%s</InstanceId><AutoScalingGroupName>%s</AutoScalingGroupName>"
            + "<LifecycleState>%s</LifecycleState></member>")
        .formatted(id, group, state);
  }

  private static String wrapped(String action, String result) {
    return "<%sResponse><%sResult>%s</%sResult></%sResponse>"
        .formatted(action, action, result, action, action);
  }
}
