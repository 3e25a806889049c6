package dev.tasuki.configuration.local;

/** Whose the user's AWS credentials are, as STS says, and the region that their settings name. */
public record AwsCaller(String account, String arn, String region) {}
