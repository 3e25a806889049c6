package dev.tasuki.catalogue.kubernetes.diagnosis;

import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.values.message.BothLanguages;
import dev.tasuki.values.message.Text;

/** An observation worth investigating that no rule explains. It has no fix. */
@TypeName("kubernetes.Diagnose.Lead")
public record Lead(
    @Describe(value = "The namespace of the object.", example = "shop") @Bounds(max = "63")
        String namespace,
    @Describe(value = "Kind and name of the object.", example = "Deployment/api")
        @Bounds(max = "400")
        String object,
    @Describe(value = "What was seen.", example = "{ en: Deployment/api logs a new error. }")
        @BothLanguages
        Text summary) {}
