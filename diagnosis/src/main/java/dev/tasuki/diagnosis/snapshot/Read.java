package dev.tasuki.diagnosis.snapshot;

/** One request to the API server. The namespace is empty for kinds that have none. */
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

  /** The end of a container's log, or of the log from before its last restart. */
  record LogEnd(String namespace, String pod, String container, boolean previous) implements Read {
    @Override
    public String key() {
      return ApiObject.key("Pod", namespace, pod)
          + "/"
          + container
          + (previous ? "/previous-log" : "/log");
    }
  }
}
