package dev.tasuki.sdk;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * What Tasuki gives an action for one call. Do not keep it or its clients afterwards.
 *
 * <p>Tests do not need to implement this interface. They use {@code
 * dev.tasuki.sdk.testing.TestContext}.
 */
public interface Context {
  /** Returns the plug-in's {@code settings} from {@code tasuki.yml}. */
  Map<String, String> settings();

  /**
   * Returns one of the {@link #settings}, or throws an exception that names it if it is missing.
   */
  String setting(String name);

  /**
   * Returns the current value of a secret, or throws an exception that names it if it is missing.
   *
   * @param name a key of the plug-in's {@code secrets} in {@code tasuki.yml}, or the value of an
   *     input that is marked {@link Field#secret}
   */
  String secret(String name);

  /** Returns the name of the step's target, such as {@code prod-a}, if it has one. */
  Optional<String> target();

  /**
   * Returns a client that uses Tasuki's proxy and certificate authorities, and follows no redirect.
   * It limits each request to {@link Action#requestTimeout}, and has no WebSockets. In {@link
   * Change#apply}, it calls {@link #fence} before each request other than GET, HEAD and OPTIONS.
   */
  HttpClient http();

  /**
   * Calls a JSON API with {@link #http}. The headers {@code Accept} and {@code Content-Type}
   * default to {@code application/json}. To handle a status such as 404 yourself, use {@link #http}
   * and {@link Json#parse}.
   *
   * <pre>{@code
   * Json ticket = context.send(HttpRequest.newBuilder(url)
   *     .header("Authorization", "Bearer " + context.secret("token"))
   *     .POST(Json.of(Map.of("title", input.title())).body()));
   * }</pre>
   *
   * @return the body of the response; JSON's null if it is empty
   * @throws Refusal if a request other than GET, HEAD and OPTIONS gets the status 400, 401, 403,
   *     404, 405 or 422. If an earlier request has passed the {@link #fence}, the outcome is still
   *     unknown
   * @throws IOException if the request fails, gets any other status than 2xx, or the body is not
   *     JSON
   */
  default Json send(HttpRequest.Builder request) throws IOException, InterruptedException {
    return JsonRequests.send(http(), request);
  }

  /**
   * Returns access to the step's cluster. The action must declare {@link Action.Target#CLUSTER}.
   */
  Kubernetes kubernetes();

  /** Returns access to the step's AWS account. The action must declare an {@link Action#target}. */
  Aws aws();

  /**
   * Returns the step's idempotency token. A repeat after an interruption and the probe get the same
   * token; the undo and a responder's {@code retry} get another. Send it as an idempotency key, or
   * store it with the change so that the probe can find it.
   */
  String token();

  /**
   * Returns the {@linkplain Preview#fact facts} from before the first attempt of this change, as a
   * JSON object. They survive an interruption, so this is the place to get old values from. They
   * are available in {@link Change#apply} and {@link Change#probe}.
   */
  Json before();

  /**
   * Reports that {@link Change#apply} had nothing to do, so that the step is not undone: {@code
   * return context.unchanged(output)}. If an interrupted attempt may have made the change, Tasuki
   * still counts the step as a change.
   *
   * @return the argument
   */
  <O> O unchanged(O output);

  /**
   * Confirms that this attempt may still change something. If you use a client of your own, call it
   * directly before each request that changes something. It throws an unchecked exception if the
   * run has stopped or given up this attempt; let that exception pass.
   */
  void fence();

  /** Shows users a short line about the running step, such as {@code 3 of 8 queues are empty}. */
  default void progress(String line) {
    progress(line, line);
  }

  /** Like {@link #progress(String)}, with a Japanese version of the line. */
  void progress(String line, String lineJa);

  /**
   * Waits, for example between two polls. It throws an unchecked exception if the step is aborted
   * meanwhile; let that exception pass. All waits must fit into {@link Action#timeout}.
   */
  void sleep(Duration duration);

  /** Access to a Kubernetes cluster, with the worker's identity. */
  interface Kubernetes {
    /** Returns the URL of the API server. */
    URI server();

    /**
     * Returns a client like {@link Context#http} that trusts the API server and logs in to it. A
     * GET always uses the identity for reads.
     */
    HttpClient http();

    /** Calls the API server in the way of {@link Context#send}. */
    default Json send(HttpRequest.Builder request) throws IOException, InterruptedException {
      return JsonRequests.send(http(), request);
    }

    /** Returns the contents of a kubeconfig file for a client library. It holds credentials. */
    String kubeconfig();
  }

  /**
   * Access to an AWS account, so that a plug-in needs no AWS SDK. Services, operations, parameters
   * and results are named as in the action {@code aws.call}. If AWS reports an error, a method
   * throws an unchecked exception that Tasuki understands; let it pass. In {@link Change#apply}, it
   * leaves the outcome unknown.
   */
  interface Aws {
    /** Returns the region, such as {@code ap-northeast-1}. */
    String region();

    /** Returns access to another region of the account. An empty name means the target's region. */
    Aws inRegion(String region);

    /** Calls an operation that changes nothing. */
    Json read(String service, String operation, Map<String, ?> parameters);

    /**
     * Like {@link #read}, but joins the pages of the result. Its field {@code truncated} is true if
     * there are more than {@code limit} items.
     */
    Json readAll(String service, String operation, Map<String, ?> parameters, int limit);

    /** Passes the fence, and calls an operation once. Only {@link Change#apply} may use it. */
    Json change(String service, String operation, Map<String, ?> parameters);

    /** Checks a change in a preview as far as that is possible without making it. */
    void check(String service, String operation, Map<String, ?> parameters);

    /** Returns the current credentials, for an AWS SDK that your jar contains. */
    AwsCredentials credentials();
  }

  /** What a client of your own needs to call AWS. */
  interface AwsCredentials {
    /** Returns the access key ID. */
    String accessKeyId();

    /** Returns the secret access key. */
    String secretAccessKey();

    /** Returns the session token if the credentials are temporary. */
    Optional<String> sessionToken();

    /** Returns the endpoint if the target overrides those of AWS. */
    Optional<URI> endpoint();
  }
}
