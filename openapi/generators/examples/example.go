// What an application does with the generated client. Arguments: the node's address, a topic to make.
// It logs in with JOFKA_TOKEN, or with JOFKA_USER and JOFKA_PASSWORD, if they are set.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"

	"example.com/shop/jofka"
)

func must[T any](value T, response any, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func main() {
	ctx := context.Background()
	if token, ok := os.LookupEnv("JOFKA_TOKEN"); ok {
		ctx = context.WithValue(ctx, jofka.ContextAccessToken, token)
	} else if user, ok := os.LookupEnv("JOFKA_USER"); ok {
		login := jofka.BasicAuth{UserName: user, Password: os.Getenv("JOFKA_PASSWORD")}
		ctx = context.WithValue(ctx, jofka.ContextBasicAuth, login)
	}
	configuration := jofka.NewConfiguration()
	configuration.Servers = jofka.ServerConfigurations{{URL: os.Args[1]}}
	client := jofka.NewAPIClient(configuration)
	fmt.Println("user", must(client.SecurityAPI.GetWhoami(ctx).Execute()).Name)

	topic := os.Args[2]
	spec := jofka.NewTopicSpec(topic)
	spec.SetPartitions(1)
	must(client.TopicsAPI.CreateTopic(ctx).TopicSpec(*spec).Execute())

	records := []jofka.RecordInput{
		{Key: "o-17", Value: map[string]any{"total": 12.5}},
		{Key: "o-18", Value: "plain text"},
	}
	stored := must(client.RecordsAPI.ProduceRecords(ctx, topic).
		ProduceRequest(*jofka.NewProduceRequest(records)).Execute())
	fmt.Println("stored", len(stored.Results))

	page := must(client.RecordsAPI.ReadTopic(ctx, topic).From("earliest").Execute())
	first := page.Records[0]
	fmt.Println("read", first.Key, first.Value.(map[string]any)["total"])

	group := topic + "-readers"
	member := jofka.NewMemberSpec()
	member.SetTopics([]string{topic})
	membership := must(client.GroupsAPI.JoinGroup(ctx, group, "worker-1").MemberSpec(*member).Execute())
	request := jofka.NewPollRequest(membership.Cursor)
	request.SetWaitMs(5000)
	poll := must(client.GroupsAPI.PollRecords(ctx, group, "worker-1").PollRequest(*request).Execute())
	fmt.Println("polled", len(poll.Records))
	// the next poll would commit these; who stops commits by hand
	must(client.GroupsAPI.CommitOffsets(ctx, group, "worker-1").
		CommitRequest(*jofka.NewCommitRequest(poll.Cursor)).Execute())
	if _, err := client.GroupsAPI.LeaveGroup(ctx, group, "worker-1").Execute(); err != nil {
		panic(err)
	}

	typed := topic + "-ids"
	schema := jofka.NewSchemaSpec(`"long"`)
	must(client.SchemasAPI.RegisterSchema(ctx, typed+"-value").SchemaSpec(*schema).Execute())
	spec = jofka.NewTopicSpec(typed)
	spec.SetConfigs(map[string]any{"schema.value": "full"})
	must(client.TopicsAPI.CreateTopic(ctx).TopicSpec(*spec).Execute())
	ids := []jofka.RecordInput{{Value: int64(1712238412889623555)}}
	must(client.RecordsAPI.ProduceRecords(ctx, typed).ProduceRequest(*jofka.NewProduceRequest(ids)).Execute())
	page = must(client.RecordsAPI.ReadTopic(ctx, typed).Execute())
	fmt.Println("long", page.Records[0].Value)
	must(client.TopicsAPI.DeleteTopic(ctx, typed).Execute())

	_, _, err := client.TopicsAPI.GetTopic(ctx, typed).Execute()
	var problem *jofka.GenericOpenAPIError
	if errors.As(err, &problem) {
		var body jofka.Problem
		if err := json.Unmarshal(problem.Body(), &body); err != nil {
			panic(err)
		}
		fmt.Println("problem", body.Status, body.Code)
	}
}
