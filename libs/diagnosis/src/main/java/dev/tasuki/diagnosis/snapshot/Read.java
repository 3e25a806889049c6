package dev.tasuki.diagnosis.snapshot;

import dev.tasuki.catalogue.kubernetes.diagnosis.Unread;
import dev.tasuki.diagnosis.metrics.MetricScope;

/**
 * One request to the API server, or to the source of metrics. The namespace is empty for kinds that
 * have none.
 */
public sealed interface Read {
  /** By which a snapshot says that it was answered. */
  String key();

  /** All objects of a kind. */
  record All(String kind, String namespace) implements Read {
    @Override
    public String key() {
      return ApiObject.key(kind, namespace, "");
    }
  }

  /** One object; of a Secret, only its metadata. */
  record One(String kind, String namespace, String name) implements Read {
    @Override
    public String key() {
      return ApiObject.key(kind, namespace, name);
    }
  }

  /** The kinds of custom resource, as objects of the kind {@link #KIND}. */
  record CustomKinds() implements Read {
    public static final String KIND = "APIResource";

    @Override
    public String key() {
      return KIND;
    }
  }

  /**
   * All custom resources of a kind, as far as they may be read. Their kind is qualified by its
   * group, as kubectl writes it.
   */
  record Custom(String group, String version, String plural, String name, String namespace)
      implements Read {
    public String kind() {
      return name + "." + group;
    }

    @Override
    public String key() {
      return ApiObject.key(kind(), namespace, "");
    }
  }

  /**
   * The end of a container's log, or of the log from before its last restart.
   *
   * @param anyAge also lines that are old, since they are the last words of a container that fails
   */
  record LogEnd(String namespace, String pod, String container, boolean previous, boolean anyAge)
      implements Read {
    @Override
    public String key() {
      return ApiObject.key("Pod", namespace, pod)
          + "/"
          + container
          + (previous ? "/previous-log" : "/log");
    }
  }

  /** The series of some objects. */
  record Metrics(MetricScope scope) implements Read {
    public static final String KIND = "metrics";

    public static boolean isOf(Unread unread) {
      return unread.what().contains("/" + KIND);
    }

    @Override
    public String key() {
      return ApiObject.key(KIND, scope.namespace(), scope.isOfSinglePods() ? "pods" : "");
    }
  }
}
