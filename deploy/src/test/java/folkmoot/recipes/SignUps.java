package folkmoot.recipes;

import folkmoot.entity.Activity;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityType;
import java.time.Duration;

/** Reminds users to confirm their sign-up, as shown in docs/recipes.md. */
final class SignUps {
  private SignUps() {}

  sealed interface Command {}

  record Register(String email) implements Command {}

  record Confirm() implements Command {}

  record Remind() implements Command {}

  record Expire() implements Command {}

  record User(String email, boolean confirmed) {}

  record Mail(String to, String template) {}

  static final Activity<Mail, Void> MAIL = Activity.of("mail", Mail.class, Void.class);
  static final EntityType<Command, User, Void> TYPE =
      EntityType.of(
              "sign-up",
              Command.class,
              User.class,
              Void.class,
              new User(null, false),
              SignUps::handle)
          .internal(Remind.class, Expire.class);

  static Effect<User, Void> handle(EntityContext<Command> context, User user, Command command) {
    return switch (command) {
      case Register r when r.email() == null -> Effect.reject("no_email", "Give an address");
      case Register _ when user.email() != null -> Effect.reject("taken", "This user exists");
      case Register r -> {
        context.run(MAIL, new Mail(r.email(), "welcome"), Duration.ofHours(6));
        context.schedule("remind", Duration.ofDays(1), new Remind());
        context.schedule("expire", Duration.ofDays(7), new Expire());
        yield Effect.persist(new User(r.email(), false), null);
      }
      case Command _ when user.email() == null -> Effect.reject("expired", "Sign up again");
      case Expire _ -> Effect.delete(null);
      case Remind _ -> {
        context.run(MAIL, new Mail(user.email(), "reminder"), Duration.ofHours(6));
        yield Effect.reply(null);
      }
      case Confirm _ -> {
        context.cancel("remind");
        context.cancel("expire");
        yield Effect.persist(new User(user.email(), true), null);
      }
    };
  }
}
