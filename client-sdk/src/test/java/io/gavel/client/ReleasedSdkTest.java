package io.gavel.client;

import io.gavel.released.ReleasedTypes;
import io.gavel.venue.Members;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.ReflectionSupport;

import java.util.ArrayList;
import java.util.List;

@Tag("released")
class ReleasedSdkTest
{
    @Test
    void shouldKeepEveryReleasedSignature() throws Exception
    {
        final List<Class<?>> types = new ArrayList<>(List.of(Members.class));
        types.addAll(ReflectionSupport.findAllClassesInClasspathRoot(
            GavelClient.class.getProtectionDomain().getCodeSource().getLocation().toURI(),
            type -> true, name -> name.matches("io\\.gavel\\.client\\.[\\w$]+")));

        new ReleasedTypes("sdk", "io.gavel.client").check(types);
    }
}
