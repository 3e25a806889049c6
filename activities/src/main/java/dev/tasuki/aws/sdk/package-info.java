/**
 * Sends any operation through the AWS SDK.
 *
 * <p>Enter by {@link dev.tasuki.aws.sdk.SdkCalls}. No class of a service is named here.
 */
@NullMarked
package dev.tasuki.aws.sdk;

import org.jspecify.annotations.NullMarked;
