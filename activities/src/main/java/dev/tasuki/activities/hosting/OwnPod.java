package dev.tasuki.activities.hosting;

/**
 * A pod of this installation. What is not known is empty.
 *
 * @param workload such as {@code Deployment/tasuki-starter}
 * @param release the name of its Helm release
 */
record OwnPod(String namespace, String name, String workload, String release, Host host) {
  String shown() {
    return namespace + "/" + name;
  }
}
