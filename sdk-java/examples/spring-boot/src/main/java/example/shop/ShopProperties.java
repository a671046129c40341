package example.shop;

import java.net.URI;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/** The settings {@code shop.*} of application.properties. */
@ConfigurationProperties("shop")
record ShopProperties(String topic, @Nullable URI paymentUrl) {}
