use permanence_plugin::{
    ClauseAnswer, Code, CodedError, Context, CouncilPlugin, CouncilPolicy, Rule, StartError,
};

struct Anytown;

impl CouncilPlugin for Anytown {
    fn new(_: &CouncilPolicy) -> Result<Self, StartError> {
        Ok(Self)
    }

    fn coded(&self, name: &Code, context: &Context<'_>, rule: &Rule) -> Result<ClauseAnswer, CodedError> {
        match name.as_str() {
            "full_moon" => {
                let mut answer = ClauseAnswer { clauses: rule.clauses.clone(), ..ClauseAnswer::default() };
                answer.results.insert("day".into(), context.as_of().to_string().into());
                Ok(answer)
            }
            _ => Err(CodedError::NotAnswered),
        }
    }
}
