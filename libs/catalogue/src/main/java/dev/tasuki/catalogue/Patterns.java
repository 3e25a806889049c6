package dev.tasuki.catalogue;

/** Patterns (RE2) and examples that several contracts have. */
public final class Patterns {
  /** DNS-1123 subdomain. */
  public static final String NAME = "[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?";

  /** DNS-1123 label, such as a namespace or a container. */
  public static final String DNS_LABEL = "[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?";

  public static final String HOST = "[A-Za-z0-9]([-A-Za-z0-9.]{0,251}[A-Za-z0-9])?";
  public static final String NAMESPACE_OR_NONE = "([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?)?";

  public static final String KIND = "[A-Z][A-Za-z0-9]{0,62}";

  /** Group and version, or nothing. */
  public static final String API_VERSION = "(([a-z0-9][-a-z0-9.]{0,100}/)?v[0-9][a-z0-9]{0,15})?";

  /** What tasuki.yml calls an image or a command. */
  public static final String LISTED = "[a-z][a-z0-9]*(-[a-z0-9]+)*";

  public static final String NODE_EXAMPLE = "ip-10-0-1-17.ec2.internal";
  public static final String UID_EXAMPLE = "0b7a4f9e-6a0e-4f0e-9c0e-2f4f6d1f1c11";

  private Patterns() {}
}
